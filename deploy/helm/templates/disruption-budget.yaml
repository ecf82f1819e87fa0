# One server at a time may be moved, so that the others are a quorum.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "zookit.selector" . | nindent 6 }}
