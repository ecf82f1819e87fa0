# For the volumes of CloudPirates' chart with ZooKeeper's official image: helm install RELEASE deploy/helm
# -f deploy/helm/takeover/cloudpirates.yaml --set fullnameOverride=NAME, where NAME is that of the StatefulSet that was there.
# Its servers are counted from 0, unless it had a serverIdOffset: that is firstId.
firstId: 0
persistence:
  name: data

# The default of the official image.
heap: 1000
resources:
  limits:
    memory: 2Gi

config:
  autopurge.purgeInterval: 24
  electionPortBindRetry: 10
  quorumListenOnAllIPs: true
