{{- define "zookit.clientServicePorts" }}
    {{- if not .Values.tls.clients.only }}
    - name: client
      port: 2181
      targetPort: client
    {{- end }}
    {{- if .Values.tls.clients.secret }}
    - name: client-tls
      port: {{ .Values.tls.clients.port }}
      targetPort: client-tls
    {{- end }}
{{- end -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "zookit.selector" . | nindent 4 }}
  ports:
    {{- include "zookit.clientServicePorts" . }}
---
# The host names of the servers. They must resolve before the pods are ready, so that the servers can elect a leader.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "zookit.headless" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
    app.kubernetes.io/component: servers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "zookit.selector" . | nindent 4 }}
  ports:
    {{- include "zookit.clientServicePorts" . }}
    - name: quorum
      port: 2888
    - name: election
      port: 3888
    - name: metrics
      port: {{ .Values.metrics.port }}
