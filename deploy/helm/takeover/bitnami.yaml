# For the volumes of the chart that Bitnami had: helm install RELEASE deploy/helm -f deploy/helm/takeover/bitnami.yaml
# --set fullnameOverride=NAME, where NAME is that of the StatefulSet that was there.
firstId: 1
persistence:
  name: data
  directory: data

# The owner of the files. Some kinds of volume ignore fsGroup.
podSecurityContext:
  runAsUser: 1001
  runAsGroup: 1001
  fsGroup: 1001

heap: 1024
resources:
  limits:
    memory: 2Gi

tls:
  clients:
    port: 3181
