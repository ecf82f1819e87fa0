{{- include "zookit.checkHeap" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "zookit.headless" . | quote }}
  replicas: {{ .Values.replicas }}
  # One after the other would wait for ever: the first is ready only with the second.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "zookit.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "zookit.selector" . | nindent 8 }}
        {{- range $key, $value := .Values.podLabels }}
        {{ $key | quote }}: {{ include "zookit.text" $value | quote }}
        {{- end }}
      annotations:
        # Another configuration restarts the servers, one after the other; another size does not, unless one server becomes an ensemble.
        zookit/configuration: {{ include "zookit.zoo.cfg" . | sha256sum }}
        zookit/alone: {{ eq (int .Values.replicas) 1 | quote }}
        prometheus.io/scrape: "true"
        prometheus.io/port: {{ .Values.metrics.port | quote }}
        {{- range $key, $value := .Values.podAnnotations }}
        {{ $key | quote }}: {{ include "zookit.text" $value | quote }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "zookit.name" . | quote }}
      automountServiceAccountToken: true
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- include "zookit.podSettings" . | nindent 6 }}
      {{- with include "zookit.affinity" . }}
      affinity:
        {{- . | nindent 8 }}
      {{- end }}
      containers:
        - name: zookit
          image: {{ include "zookit.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/opt/zookit/image/member.sh, start]
          lifecycle:
            preStop:
              exec:
                command: [/opt/zookit/image/member.sh, leave]
          env:
            {{- range include "zookit.environment" . | fromYamlArray }}
            {{- if not (hasKey $.Values.env .name) }}
            {{- toYaml (list .) | nindent 12 }}
            {{- end }}
            {{- end }}
            {{- range $key, $value := .Values.env }}
            - name: {{ $key | quote }}
              value: {{ include "zookit.text" $value | quote }}
            {{- end }}
          ports:
            - name: client
              containerPort: 2181
            {{- if .Values.tls.clients.secret }}
            - name: client-tls
              containerPort: {{ .Values.tls.clients.port }}
            {{- end }}
            - name: quorum
              containerPort: 2888
            - name: election
              containerPort: 3888
            - name: metrics
              containerPort: {{ .Values.metrics.port }}
          # Ready while there is a leader.
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          # Reading a large log takes a while, which is no reason for a restart.
          startupProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 360
          livenessProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "zookit.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: {{ .Values.persistence.name | quote }}
              mountPath: /data
            - name: configuration
              mountPath: /etc/zookit
            - name: tmp
              mountPath: /tmp
            {{- if .Values.tls.clients.secret }}
            - name: tls-clients
              mountPath: /tls/clients
            {{- end }}
            {{- if .Values.tls.servers.secret }}
            - name: tls-servers
              mountPath: /tls/servers
            {{- end }}
            {{- if (.Values.session).secret }}
            - name: session
              mountPath: /session
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: configuration
          configMap:
            name: {{ include "zookit.name" . | quote }}
        - name: tmp
          emptyDir: {}
        {{- if not .Values.persistence.enabled }}
        - name: {{ .Values.persistence.name | quote }}
          emptyDir: {}
        {{- end }}
        {{- with .Values.tls.clients.secret }}
        - name: tls-clients
          secret:
            secretName: {{ . | quote }}
            defaultMode: 0440
        {{- end }}
        {{- with (.Values.session).secret }}
        - name: session
          secret:
            secretName: {{ . | quote }}
            defaultMode: 0440
        {{- end }}
        {{- with .Values.tls.servers.secret }}
        - name: tls-servers
          secret:
            secretName: {{ . | quote }}
            defaultMode: 0440
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: {{ .Values.persistence.name | quote }}
      spec:
        accessModes:
          {{- toYaml .Values.persistence.accessModes | nindent 10 }}
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size | quote }}
  {{- end }}
