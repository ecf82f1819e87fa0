# How many servers. A change is checked first: helm upgrade says what the quorum will be, and refuses what would lose it.
replicas: 3

# helm upgrade refuses to restart ready pods while another one is unready. The release revision with this number skips that check.
forceRolloutRevision: 0

image:
  # That of deploy/Containerfile or deploy/image/build.sh.
  repository: zookit
  tag: latest
  pullPolicy: IfNotPresent
  pullSecrets: []

# Lines of zoo.cfg by their keys; docs/configuration.md has all of them. A value is taken as it is written here, and counts before what tls
# below stands for. The four-letter words always have conf, by which members join and leave.
config:
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
  maxClientCnxns: 60
  autopurge.snapRetainCount: 3
  autopurge.purgeInterval: 1
  4lw.commands.whitelist: srvr,ruok,isro,mntr,conf

# The content of an export file, whose znodes are created at the first start of a new ensemble: --set-file initialZnodes=FILE.
initialZnodes: ""

# MB. Give the container twice as much: Java keeps as much again outside of its heap.
heap: 512
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

tls:
  # Secrets with tls.crt, tls.key and ca.crt, as cert-manager and kubectl write them. docs/operate/kubernetes.md says for which names.
  clients:
    secret: ""
    port: 2281
    # need: clients show a certificate; want: they may; none: they are not asked.
    clientAuth: need
    # Closes the port without TLS to everything but the pod itself.
    only: false
  servers:
    secret: ""

# Admits only this release's servers to the quorum and election ports, and everyone to the other ports.
networkPolicy:
  # Policies add up, so disable this one if your own restrict the other ports.
  enabled: true
  # Where Istio's API exists, adds an AuthorizationPolicy, because an ambient mesh bypasses the NetworkPolicy.
  istio: true
  # Observers and shadows outside the release, in the syntax of a NetworkPolicy's "from". With Istio, an entry with a selector also needs
  # serviceAccount: NAMESPACE/NAME.
  extraPeers: []

# The password of the user super: UTF-8 text in a Secret, by its key. Without one only the pods themselves can change the members.
superuser:
  secret: ""
  key: password

# A Secret with 32 random bytes for session.secretFile, in place of the secret that the ensemble generates. To change this value
# in a running ensemble, see "Session passwords" in docs/operate/security.md.
session:
  secret: ""
  key: secret

persistence:
  # Without it data is gone with its pod.
  enabled: true
  size: 10Gi
  storageClass: ""
  accessModes: [ReadWriteOnce]
  # The name of the claims: NAME-<release>-0, ...
  name: data
  # Where data and transaction log are in the volume; nothing for its root. takeover/ has the values for volumes of other charts.
  directory: ""
  logDirectory: ""

# A CronJob that backs up all znodes. Set either existingClaim or rclone.destination. Protected znodes need superuser.secret.
backup:
  enabled: false
  schedule: "0 3 * * *"
  # The number of backups to keep.
  keep: 7
  timeoutSeconds: 3600
  # A PersistentVolumeClaim. The chart does not create it, so it outlives the release.
  existingClaim: ""
  rclone:
    # REMOTE:PATH, such as store:bucket/zookit.
    destination: ""
    # A Secret with the environment variables that define the remote, such as RCLONE_CONFIG_STORE_TYPE.
    secret: ""
    image: docker.io/rclone/rclone:1.76.1
  # For credentials that the cloud provider assigns to a service account.
  serviceAccountName: ""
  # The connect string. The default is NAME.NAMESPACE.svc, with TLS if tls.clients.secret is set.
  servers: ""
  # Environment variables of zkTool.sh. ZK_SERVER_HEAP is its heap in MB, by default half of the servers' heap.
  env: {}
  # Additional volumes of the job, mounted in both of its containers. The job does not get the servers' extraVolumes.
  extraVolumes: []
  extraVolumeMounts: []

# While file is set, the servers are stopped, and each upgrade restores that backup from the destination above to their volumes.
restore:
  file: ""
  # Options of zkTool.sh restore. With --set-aside, every server's existing data is moved aside.
  options: []

# The pods of the size check, of backups and of restores. They use the servers' nodeSelector, tolerations, node affinity and priority class.
jobs:
  # If empty, the resources of the servers.
  resources: {}
  podLabels: {}
  podAnnotations: {}

# The number of the first server.
firstId: 1

# soft: servers go to different nodes where that is possible; hard: always; none.
antiAffinity: soft
topologyKey: kubernetes.io/hostname
affinity: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""

metrics:
  port: 7000
  # For the operator of Prometheus.
  serviceMonitor: false
  labels: {}

# Seconds for a pod to leave the ensemble, or to hand over the lead, and to end.
terminationGracePeriodSeconds: 120

# More variables of the container, such as SERVER_JVMFLAGS; one that the chart has too counts as it is here.
env: {}
# Additional volumes of the servers, such as a Secret with encryption keys or a JAAS file, in the syntax of a pod specification.
extraVolumes: []
extraVolumeMounts: []
podAnnotations: {}
podLabels: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

nameOverride: ""
fullnameOverride: ""
# The service in the host names of the pods, NAME-0.SERVICE. The default is NAME-headless. It cannot change after the installation.
headlessServiceName: ""
