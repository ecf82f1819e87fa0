{{- if (.Values.restore).file }}
{{- /*
One job for each pod, while the StatefulSet has none. The jobs are no hooks: they must be scheduled together, so that new volumes are spread
like the servers. A rollback creates them again, so each volume records the time of the request that it has completed.
*/}}
{{- $restore := .Values.restore }}
{{- $backup := default dict .Values.backup }}
{{- $rclone := default dict $backup.rclone }}
{{- if eq (empty $backup.existingClaim) (empty $rclone.destination) }}
{{- fail "restore.file needs exactly one of backup.existingClaim and backup.rclone.destination" }}
{{- end }}
{{- if not .Values.persistence.enabled }}
{{- fail "restore.file needs persistence.enabled" }}
{{- end }}
{{- $release := include "zookit.name" . }}
{{- $request := now | unixEpoch }}
{{- $name := printf "%.38s-restore-%s" $release $request }}
{{- $server := (include "zookit.serverPod" . | fromYaml).spec }}
{{- $container := first $server.containers }}
{{- if $rclone.destination }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
data:
  {{- (.Files.Glob "files/backup.sh").AsConfig | nindent 2 }}
{{- end }}
{{- range $ordinal := until (int .Values.replicas) }}
{{- $claim := printf "%s-%s-%d" $.Values.persistence.name $release $ordinal }}
{{- if not (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $claim) }}
---
# The StatefulSet would create this claim only together with its pod.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim | quote }}
  labels:
    {{- include "zookit.selector" $ | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  {{- include "zookit.claim" $ | nindent 2 }}
{{- end }}
{{- $pod := include "zookit.jobPod" (list $ "restore") | fromYaml }}
{{- with include "zookit.affinity" $ | replace "component: server" "component: restore" }}
{{- $_ := set $pod.spec "affinity" (fromYaml .) }}
{{- end }}
{{- $fromClaim := and (eq $ordinal 0) $backup.existingClaim }}
{{- $fromRemote := and (eq $ordinal 0) $rclone.destination }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ $ordinal }}
  labels:
    {{- include "zookit.labels" $ | nindent 4 }}
    app.kubernetes.io/component: restore
spec:
  # The server's pod may still be stopping.
  backoffLimit: 5
  podFailurePolicy:
    rules:
      - action: FailJob
        onExitCodes: {containerName: restore, operator: In, values: [1, 2]}
        onPodConditions: []
  template:
    metadata:
      {{- toYaml $pod.metadata | nindent 6 }}
    spec:
      {{- toYaml $pod.spec | nindent 6 }}
      {{- with $backup.serviceAccountName }}
      serviceAccountName: {{ . | quote }}
      {{- end }}
      {{- if $fromRemote }}
      initContainers:
        - name: fetch
          image: {{ include "zookit.rcloneImage" $ | quote }}
          command: [sh, /scripts/backup.sh, fetch, {{ $rclone.destination | quote }}, {{ $restore.file | quote }}]
          {{- include "zookit.jobContainer" $ | nindent 10 }}
          envFrom:
            - secretRef:
                name: {{ required "backup.rclone.secret must name the Secret that defines the remote" $rclone.secret | quote }}
          env:
            - {name: RCLONE_CONFIG, value: /dev/null}
          volumeMounts:
            - {name: scripts, mountPath: /scripts}
            - {name: tmp, mountPath: /tmp}
            {{- with $backup.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      {{- end }}
      containers:
        - name: restore
          {{- /* The job needs the server's memory, and its files, such as encryption keys. */}}
          {{- pick $container "image" "imagePullPolicy" "resources" "securityContext" | toYaml | nindent 10 }}
          command:
            - /opt/zookit/image/member.sh
            - load
            - {{ $request | quote }}
            - {{ ternary "/tmp/backup.zkb" (printf "/backups/%s" $restore.file) (empty $backup.existingClaim) | quote }}
            {{- range $restore.options }}
            - {{ include "zookit.text" . | quote }}
            {{- end }}
          env:
            {{- toYaml $container.env | nindent 12 }}
            - name: ZOO_MEMBER_NAME
              value: {{ printf "%s-%d" $release $ordinal | quote }}
          volumeMounts:
            {{- toYaml $container.volumeMounts | nindent 12 }}
            {{- if $fromClaim }}
            - {name: backups, mountPath: /backups, readOnly: true}
            {{- end }}
      volumes:
        {{- toYaml $server.volumes | nindent 8 }}
        - name: {{ $.Values.persistence.name | quote }}
          persistentVolumeClaim:
            claimName: {{ $claim | quote }}
        {{- if $fromClaim }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ $backup.existingClaim | quote }}
        {{- else if $fromRemote }}
        - name: scripts
          configMap:
            name: {{ $name }}
        {{- range $backup.extraVolumes }}
        {{- if not (has . $server.volumes) }}
        {{- toYaml (list .) | nindent 8 }}
        {{- end }}
        {{- end }}
        {{- end }}
{{- end }}
{{- end }}
