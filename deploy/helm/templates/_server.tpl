{{/* The pod template of the servers. */}}
{{- define "zookit.serverPod" -}}
metadata:
  labels:
    {{- include "zookit.selector" . | nindent 4 }}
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
  {{- include "zookit.podSettings" . | nindent 2 }}
  {{- with include "zookit.affinity" . }}
  affinity:
    {{- . | nindent 4 }}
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
        {{- toYaml (list .) | nindent 8 }}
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
      # A pod becomes ready once it serves. It stays ready if the quorum is lost, because clients give up their sessions when a Service refuses them.
      readinessProbe:
        httpGet:
          path: /readyz?exclude=quorum
          port: metrics
        periodSeconds: 5
        timeoutSeconds: 5
        failureThreshold: 2
      # Covers the time until the port opens. A server that is loading its data is already live.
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
        {{- toYaml .Values.resources | nindent 8 }}
      securityContext:
        {{- include "zookit.containerSecurity" . | nindent 8 }}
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
        {{- toYaml . | nindent 8 }}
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
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end -}}

{{/*
Fails if an upgrade would restart a ready pod while another one is unready. Takes the root context and the checksum of the new pod template.

The controller of a Parallel StatefulSet replaces the pods from the highest ordinal down, and waits only for those that it has reached. Unready pods
above all ready ones are therefore safe, unless the upgrade removes them. The override names a revision, because --reuse-values would keep a flag.
*/}}
{{- define "zookit.checkRollout" -}}
{{- $root := first . -}}
{{- $name := include "zookit.name" $root -}}
{{- $existing := lookup "apps/v1" "StatefulSet" $root.Release.Namespace $name -}}
{{- $restarts := ne (dig "metadata" "annotations" "zookit/pod-template" "" $existing) (last .) -}}
{{- if and $root.Release.IsUpgrade $restarts (ne (int $root.Values.forceRolloutRevision) (int $root.Release.Revision)) -}}
  {{- $replicas := int $root.Values.replicas -}}
  {{- $highestReady := -1 -}}
  {{- $unready := list -}}
  {{- range $ordinal := until (dig "spec" "replicas" 0 $existing | int) -}}
    {{- $pod := lookup "v1" "Pod" $root.Release.Namespace (printf "%s-%d" $name $ordinal) -}}
    {{- $ready := false -}}
    {{- range dig "status" "conditions" list $pod -}}
      {{- $ready = or $ready (and (eq .type "Ready") (eq .status "True")) -}}
    {{- end -}}
    {{- if or (not $ready) (dig "metadata" "deletionTimestamp" "" $pod) -}}
      {{- $unready = append $unready $ordinal -}}
    {{- else if lt $ordinal $replicas -}}
      {{- $highestReady = $ordinal -}}
    {{- end -}}
  {{- end -}}
  {{- range $ordinal := $unready -}}
    {{- if and (ge $highestReady 0) (or (lt $ordinal $highestReady) (ge $ordinal $replicas)) -}}
      {{- fail (printf "this upgrade would restart %s-%d while %s-%d is not ready, which can lose the quorum: wait until all pods are ready, or add --set forceRolloutRevision=%d" $name $highestReady $name $ordinal $root.Release.Revision) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}
