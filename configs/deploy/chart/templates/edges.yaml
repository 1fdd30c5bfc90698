apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: &labels { app.kubernetes.io/name: sipedge, app.kubernetes.io/instance: {{ .Release.Name }} }
data:
  edge.yaml: |
    {{- .Values.config | nindent 4 }}
---
# Provides DNS names for the edges. Calls do not go through this Service.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: &labels { app.kubernetes.io/name: sipedge, app.kubernetes.io/instance: {{ .Release.Name }} }
spec:
  clusterIP: None
  selector: *labels
  ports: [ { name: sip, port: 5060, protocol: UDP } ]
---
# Allows only one edge to be evicted at a time, including during node drains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: &labels { app.kubernetes.io/name: sipedge, app.kubernetes.io/instance: {{ .Release.Name }} }
spec:
  maxUnavailable: 1
  selector: { matchLabels: *labels }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: &labels { app.kubernetes.io/name: sipedge, app.kubernetes.io/instance: {{ .Release.Name }} }
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicas }}
  minReadySeconds: 10
  selector: { matchLabels: *labels }
  template:
    metadata: { labels: *labels }
    spec:
      hostNetwork: true                 # NAT would break the addresses in SIP and SDP
      dnsPolicy: ClusterFirstWithHostNet
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: {{ .Values.gracePeriod }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: *labels } }
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      containers:
        - name: sipedge
          image: {{ printf "%s:%s" .Values.image.repository (toString .Values.image.tag) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [ serve, --config, /etc/sipedge/edge.yaml, --on-term={{ .Values.onTerm }} ]
          env:
            - { name: EDGE_ID, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: HOST_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
            - { name: GOMEMLIMIT, value: 1GiB }
          # The kubelet can probe 127.0.0.1 because the pod uses the host network.
          readinessProbe: { httpGet: { host: 127.0.0.1, port: {{ .Values.adminPort }}, path: /readyz }, periodSeconds: 2, failureThreshold: 2 }
          livenessProbe: { httpGet: { host: 127.0.0.1, port: {{ .Values.adminPort }}, path: /healthz }, periodSeconds: 10, failureThreshold: 6 }
          startupProbe: { httpGet: { host: 127.0.0.1, port: {{ .Values.adminPort }}, path: /healthz }, periodSeconds: 2, failureThreshold: 60 }
          resources: {{ toJson .Values.resources }}
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ ALL ] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/sipedge }
            - { name: config, mountPath: /etc/sipedge }
      volumes:
        - name: config
          projected:
            defaultMode: 0440
            sources:
              - configMap: { name: {{ .Release.Name }} }
              - secret: { name: {{ .Values.secret }} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ ReadWriteOnce ]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.storage.size }} } }
