# A server reads this at its start; member.sh, which every pod runs, adds the server.N entries.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
data:
  {{- dict "members" (toString .Values.replicas) "zoo.cfg" (include "zookit.zoo.cfg" . | trimPrefix "\n") | toYaml | nindent 2 }}
  {{- with .Values.initialZnodes }}
  {{- dict "znodes.jsonl" . | toYaml | nindent 2 }}
  {{- end }}
