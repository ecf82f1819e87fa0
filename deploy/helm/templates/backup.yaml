{{- if (.Values.backup).enabled }}
{{- /* The defaults are repeated here, because --reuse-values ignores those of a newer chart. */}}
{{- $backup := .Values.backup }}
{{- $rclone := default dict $backup.rclone }}
{{- if eq (empty $backup.existingClaim) (empty $rclone.destination) }}
{{- fail "backup.enabled needs exactly one of backup.existingClaim and backup.rclone.destination" }}
{{- end }}
{{- $release := include "zookit.name" . }}
{{- /* The name of a CronJob has at most 52 characters. The alert for old backups matches its suffix. */}}
{{- $name := printf "%s-zk-backup" (ternary $release (printf "%.33s-%.8s" $release (sha256sum $release)) (le (len $release) 42)) }}
{{- $tls := .Values.tls.clients }}
{{- $env := dict "ZK_SERVER_HEAP" (div .Values.heap 2 | max 64) }}
{{- $port := 2181 }}
{{- if $tls.secret }}
{{- $port = $tls.port }}
{{- $_ := set $env "CLIENT_JVMFLAGS" "-Dzookeeper.client.secure=true -Dzookeeper.ssl.keyStore.location=/tls/clients -Dzookeeper.ssl.trustStore.location=/tls/clients" }}
{{- if not (hasKey (default dict $backup.env) "CLIENT_JVMFLAGS") }}
{{- $_ := set $env "BACKUP_TLS_DIRECTORY" "/tls/clients" }}
{{- end }}
{{- end }}
{{- /* As on the servers, a password in env takes precedence over the Secret. */}}
{{- $env = merge $env (pick (default dict .Values.env) "ZOO_SUPER_PASSWORD") }}
{{- range $key, $value := $backup.env }}
{{- $_ := set $env $key $value }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
data:
  {{- (.Files.Glob "files/backup.sh").AsConfig | nindent 2 }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
spec:
  schedule: {{ default "0 3 * * *" $backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      podFailurePolicy:
        rules:
          - action: FailJob
            onExitCodes: {containerName: store, operator: In, values: [65]}
            # The schema of early releases of Kubernetes 1.27 requires this field.
            onPodConditions: []
      activeDeadlineSeconds: {{ default 3600 $backup.timeoutSeconds | int }}
      template:
        {{- include "zookit.jobPod" (list . "backup") | nindent 8 }}
          {{- with $backup.serviceAccountName }}
          serviceAccountName: {{ . | quote }}
          {{- end }}
          initContainers:
            - name: take
              image: {{ include "zookit.image" . | quote }}
              command: [sh, /scripts/backup.sh, take, {{ default (printf "%s.%s.svc:%d" $release .Release.Namespace (int $port)) $backup.servers | quote }}]
              {{- include "zookit.jobContainer" . | nindent 14 }}
              env:
                {{- if not (hasKey $env "ZOO_SUPER_PASSWORD") }}
                {{- include "zookit.superPassword" . | nindent 16 }}
                {{- end }}
                {{- range $key, $value := $env }}
                - name: {{ $key | quote }}
                  value: {{ include "zookit.text" $value | quote }}
                {{- end }}
              volumeMounts:
                - {name: scripts, mountPath: /scripts}
                - {name: tmp, mountPath: /tmp}
                {{- if $tls.secret }}
                - {name: tls-clients, mountPath: /tls/clients}
                {{- end }}
                {{- with $backup.extraVolumeMounts }}
                {{- toYaml . | nindent 16 }}
                {{- end }}
          containers:
            - name: store
              {{- if $backup.existingClaim }}
              image: {{ include "zookit.image" . | quote }}
              command: [sh, /scripts/backup.sh, volume, /backups]
              {{- else }}
              image: {{ include "zookit.rcloneImage" . | quote }}
              command: [sh, /scripts/backup.sh, rclone, {{ $rclone.destination | quote }}]
              envFrom:
                - secretRef:
                    name: {{ required "backup.rclone.secret must name the Secret that defines the remote" $rclone.secret | quote }}
              {{- end }}
              {{- include "zookit.jobContainer" . | nindent 14 }}
              env:
                - {name: BACKUP_PREFIX, value: {{ printf "%s_%s" .Release.Namespace $release | quote }}}
                - {name: BACKUP_KEEP, value: {{ default 7 $backup.keep | int | quote }}}
                - {name: RCLONE_CONFIG, value: /dev/null}
              volumeMounts:
                - {name: scripts, mountPath: /scripts}
                - {name: tmp, mountPath: /tmp}
                {{- if $backup.existingClaim }}
                - {name: backups, mountPath: /backups}
                {{- end }}
                {{- with $backup.extraVolumeMounts }}
                {{- toYaml . | nindent 16 }}
                {{- end }}
          volumes:
            - name: scripts
              configMap:
                name: {{ $name }}
            - name: tmp
              emptyDir: {}
            {{- with $backup.existingClaim }}
            - name: backups
              persistentVolumeClaim:
                claimName: {{ . | quote }}
            {{- end }}
            {{- with $tls.secret }}
            - name: tls-clients
              secret:
                secretName: {{ . | quote }}
                defaultMode: 0440
            {{- end }}
            {{- with $backup.extraVolumes }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
{{- end }}
