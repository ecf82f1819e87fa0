{{- define "zookit.image" -}}
{{ .Values.image.repository }}:{{ include "zookit.text" .Values.image.tag }}
{{- end -}}

{{- define "zookit.rcloneImage" -}}
{{ default "docker.io/rclone/rclone:1.76.1" .Values.backup.rclone.image }}
{{- end -}}

{{/* The specification of a server's PersistentVolumeClaim. */}}
{{- define "zookit.claim" -}}
accessModes:
  {{- toYaml .Values.persistence.accessModes | nindent 2 }}
{{- with .Values.persistence.storageClass }}
storageClassName: {{ . | quote }}
{{- end }}
resources:
  requests:
    storage: {{ .Values.persistence.size | quote }}
{{- end -}}

{{- define "zookit.pullSecrets" -}}
{{- if .Values.image.pullSecrets -}}
imagePullSecrets:
{{- range .Values.image.pullSecrets }}
  - name: {{ . | quote }}
{{- end }}
{{- end -}}
{{- end -}}

{{- define "zookit.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end -}}

{{/* The settings that the servers and the jobs share. */}}
{{- define "zookit.podSettings" -}}
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{ include "zookit.pullSecrets" . }}
{{- range $key := list "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $key }}
{{ dict $key . | toYaml }}
{{- end }}
{{- end }}
{{- end -}}

{{/* The pod template of a job, without containers and volumes. Takes the root context and the name of the component. */}}
{{- define "zookit.jobPod" -}}
{{- $root := first . -}}
{{- $jobs := default dict $root.Values.jobs -}}
metadata:
  labels:
    {{- include "zookit.labels" $root | nindent 4 }}
    app.kubernetes.io/component: {{ last . }}
    {{- range $key, $value := $jobs.podLabels }}
    {{ $key | quote }}: {{ include "zookit.text" $value | quote }}
    {{- end }}
  {{- with $jobs.podAnnotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ $key | quote }}: {{ include "zookit.text" $value | quote }}
    {{- end }}
  {{- end }}
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- include "zookit.podSettings" $root | nindent 2 }}
  {{- /* The servers' pod anti-affinity could exclude every node. */}}
  {{- with ($root.Values.affinity).nodeAffinity }}
  affinity:
    nodeAffinity:
      {{- toYaml . | nindent 6 }}
  {{- end }}
{{- end -}}

{{- define "zookit.jobContainer" -}}
imagePullPolicy: {{ .Values.image.pullPolicy }}
resources:
  {{- default .Values.resources (.Values.jobs).resources | toYaml | nindent 2 }}
securityContext:
  {{- include "zookit.containerSecurity" . | nindent 2 }}
{{- end -}}

{{/* What member.sh needs to know in order to find all members. */}}
{{- define "zookit.memberEnvironment" -}}
- name: ZOO_MEMBER_CONFIG
  value: /etc/zookit
- name: ZOO_MEMBER_DOMAIN
  value: {{ include "zookit.headless" . }}.{{ .Release.Namespace }}.svc
- name: ZOO_MEMBER_FIRST_ID
  value: {{ .Values.firstId | quote }}
- name: ZOO_CLIENT_PORT
  value: {{ include "zookit.clientPort" . | quote }}
- name: ZOO_HEALTH_PORT
  value: {{ .Values.metrics.port | quote }}
{{- end -}}

{{/* The variables of a server. One that is in the value env as well counts from there: a name may stand in a container once. */}}
{{- define "zookit.environment" -}}
{{ include "zookit.memberEnvironment" . }}
- name: ZOO_MEMBER_VOLUME
  value: /data
- name: ZOO_DATA_DIR
  value: {{ printf "/data/%s" .Values.persistence.directory | trimSuffix "/" }}
# The image names a directory that would be deleted with the pod.
- name: ZOO_DATA_LOG_DIR
  value: {{ printf "/data/%s" (default .Values.persistence.directory .Values.persistence.logDirectory) | trimSuffix "/" }}
- name: ZOO_LOG_DIR
  value: /tmp/logs
- name: ZK_SERVER_HEAP
  value: {{ .Values.heap | quote }}
{{- include "zookit.superPassword" . }}
{{- end -}}

{{- define "zookit.superPassword" -}}
{{- with .Values.superuser }}
{{- if .secret }}
- name: ZOO_SUPER_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ .secret | quote }}
      key: {{ .key | quote }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "zookit.affinity" -}}
{{- $term := dict "topologyKey" .Values.topologyKey "labelSelector" (dict "matchLabels" (include "zookit.selector" . | fromYaml)) -}}
{{- if .Values.affinity -}}
{{ toYaml .Values.affinity }}
{{- else if eq .Values.antiAffinity "hard" -}}
podAntiAffinity:
  requiredDuringSchedulingIgnoredDuringExecution:
    - {{ toYaml $term | nindent 6 | trim }}
{{- else if eq .Values.antiAffinity "soft" -}}
podAntiAffinity:
  preferredDuringSchedulingIgnoredDuringExecution:
    - weight: 100
      podAffinityTerm:
        {{- toYaml $term | nindent 8 }}
{{- end -}}
{{- end -}}

{{/* Fails if the heap exceeds the memory limit: the kernel would kill each server as its heap fills. */}}
{{- define "zookit.checkHeap" -}}
{{- $limit := include "zookit.text" (dig "limits" "memory" "" (default dict .Values.resources)) -}}
{{- $suffix := regexFind "[A-Za-z]*$" $limit -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $limitBytes := mulf (trimSuffix $suffix $limit | float64) (get $units $suffix | float64) -}}
{{- $heap := include "zookit.text" (dig "ZK_SERVER_HEAP" .Values.heap (default dict .Values.env)) -}}
{{- if and (gt $limitBytes 0.0) (gt (mulf $heap 1048576) $limitBytes) -}}
{{- fail (printf "the heap (%s MB) exceeds resources.limits.memory (%s): set the limit to twice the heap" $heap $limit) -}}
{{- end -}}
{{- end -}}
