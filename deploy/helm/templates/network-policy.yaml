{{- /* The defaults are repeated here, because --reuse-values ignores those of a newer chart. */}}
{{- $policy := default dict .Values.networkPolicy }}
{{- if ne (toString $policy.enabled) "false" }}
{{- $memberPorts := dig "ZOO_MEMBER_PORTS" "2888:3888" (default dict .Values.env) | splitList ":" }}
{{- $memberPorts = append $memberPorts (dig "observerMasterPort" 0 (default dict .Values.config) | include "zookit.text") }}
{{- /* Helm sorts only strings. */}}
{{- $sorted := list }}
{{- range $memberPorts }}
{{- if gt (atoi .) 0 }}
{{- $sorted = append $sorted (printf "%05d" (atoi .)) | uniq | sortAlpha }}
{{- end }}
{{- end }}
# Whoever connects to a port for members can disturb elections, and can join until the ensemble protects data.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "zookit.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "zookit.selector" . | nindent 14 }}
        {{- range $policy.extraPeers }}
        {{- omit . "serviceAccount" | list | toYaml | nindent 8 }}
        {{- end }}
      ports:
        {{- range $sorted }}
        - port: {{ atoi . }}
        {{- end }}
    # All other ports are open to everyone. The chart's own are also listed singly, because some network plugins ignore endPort.
    - ports:
        - port: 2181
        {{- if .Values.tls.clients.secret }}
        - port: {{ .Values.tls.clients.port }}
        {{- end }}
        - port: {{ .Values.metrics.port }}
        # Istio's ambient mesh tunnels the connections to all ports through this one.
        - port: 15008
        {{- $first := 1 }}
        {{- range append $sorted "65536" }}
        {{- if lt $first (atoi .) }}
        - {port: {{ $first }}, endPort: {{ sub (atoi .) 1 }}}
        {{- end }}
        {{- $first = add1 (atoi .) }}
        {{- end }}
{{- if ne (toString $policy.istio) "false" }}
{{- include "zookit.authorizationPolicy" (list . $sorted) }}
{{- end }}
{{- end }}
