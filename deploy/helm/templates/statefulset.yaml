{{- include "zookit.checkHeap" . -}}
{{- $pod := include "zookit.serverPod" . -}}
{{- $checksum := fromYaml $pod | toJson | sha256sum -}}
{{- include "zookit.checkRollout" (list . $checksum) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
  annotations:
    # Tells the next upgrade whether it restarts the pods.
    zookit/pod-template: {{ $checksum | quote }}
spec:
  serviceName: {{ include "zookit.headless" . | quote }}
  replicas: {{ if (.Values.restore).file }}0{{ else }}{{ .Values.replicas }}{{ end }}
  # One after the other would wait for ever: the first is ready only with the second.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "zookit.selector" . | nindent 6 }}
  template:
    {{- $pod | nindent 4 }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: {{ .Values.persistence.name | quote }}
      spec:
        {{- include "zookit.claim" . | nindent 8 }}
  {{- end }}
