# For the volumes of Altinity's manifests with ZooKeeper's official image: helm install RELEASE deploy/helm
# -f deploy/helm/takeover/altinity.yaml --set fullnameOverride=zookeeper
firstId: 1
persistence:
  name: datadir-volume
  directory: data
  logDirectory: datalog

# ClickHouse installations list the servers as zookeeper-0.zookeepers.
headlessServiceName: zookeepers
podLabels:
  app: zookeeper
  what: node
antiAffinity: hard

heap: 4096
env:
  SERVER_JVMFLAGS: -Xms128m
resources:
  requests: {cpu: "1", memory: 512M}
  limits: {cpu: "2", memory: 4Gi}

config:
  4lw.commands.whitelist: "*"
  autopurge.snapRetainCount: 10
  fastleader.maxNotificationInterval: 10000
  initLimit: 300
  jute.maxbuffer: 8388608
  maxClientCnxns: 2000
  maxSessionTimeout: 60000000
  preAllocSize: 131072
  # As in the manifests. ACLs are still enforced, by ZooKeeper too: only "yes" disables them.
  skipACL: "true"
  snapCount: 3000000
  syncLimit: 10
