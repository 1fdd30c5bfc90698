// Package churn tests a fleet whose edges come and go: clean stops, crashes, partitions, full
// disks, and the loss of Redis.
//
// Each test runs real edges, redis-server and SIPp gateways on the loopback. Calls run throughout,
// and sipedge audit checks all of them at the end. With the nightly build tag, the package also
// injects every fault during an arming, a proven port and an automatic rollback.
package churn
