{{- $existing := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "zookit.name" .) }}
{{- if ne (dig "spec" "replicas" -1 $existing | int) (int .Values.replicas) }}
# Checks that the ensemble keeps its quorum while its size changes. Other upgrades and rollbacks do not run this job, so they need no spare quota.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "zookit.name" . }}-check
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 120
  template:
    {{- include "zookit.jobPod" (list . "check") | nindent 4 }}
      containers:
        - name: check
          image: {{ include "zookit.image" . | quote }}
          {{- include "zookit.jobContainer" . | nindent 10 }}
          command: [/opt/zookit/image/member.sh, check, {{ .Values.replicas | quote }}]
          env:
            {{- include "zookit.memberEnvironment" . | nindent 12 }}
            - name: ZOO_MEMBER_NAME
              value: {{ include "zookit.name" . }}-0
          volumeMounts:
            - name: configuration
              mountPath: /etc/zookit
      volumes:
        - name: configuration
          configMap:
            name: {{ include "zookit.name" . | quote }}
            optional: true
{{- end }}
