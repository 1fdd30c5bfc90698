apiVersion: v2
name: sipedge
description: SIP edges for number porting, one per node, with host networking and rolling upgrades
type: application
version: 0.1.0
kubeVersion: ">=1.27.0-0"
home: https://github.com/speakops/sipedge
