# Before an upgrade changes anything: whether the ensemble stands the change of its size. It reads the size of before from the
# configuration that is still there. An upgrade that leaves the size goes on in any case.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "zookit.name" . }}-check
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 120
  template:
    metadata:
      labels:
        {{- include "zookit.labels" . | nindent 8 }}
        app.kubernetes.io/component: check
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- include "zookit.pullSecrets" . | nindent 6 }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      containers:
        - name: check
          image: {{ include "zookit.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/opt/zookit/image/member.sh, check, {{ .Values.replicas | quote }}]
          env:
            {{- include "zookit.memberEnvironment" . | nindent 12 }}
            - name: ZOO_MEMBER_NAME
              value: {{ include "zookit.name" . }}-0
          securityContext:
            {{- include "zookit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: configuration
              mountPath: /etc/zookit
      volumes:
        - name: configuration
          configMap:
            name: {{ include "zookit.name" . | quote }}
            optional: true
