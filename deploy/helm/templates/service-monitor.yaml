{{- if .Values.metrics.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
    {{- with .Values.metrics.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name | quote }}
      app.kubernetes.io/component: servers
  # The job is named after the Service, so the alert for a member that is down recognizes the targets by this label.
  targetLabels:
    - app.kubernetes.io/name
  endpoints:
    - port: metrics
{{- end }}
