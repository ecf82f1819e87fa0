{{/*
An AuthorizationPolicy for the members' ports, if the cluster has Istio's API. Takes the root context and those ports.

It is a DENY policy, because an ALLOW policy would add to the operator's own, and so reopen the ports that those restrict. It applies only to
connections with a mesh identity, which every tunneled connection has. The others use the real port, where the NetworkPolicy decides, so a member
or peer outside the mesh is not locked out. The principals match any trust domain.
*/}}
{{- define "zookit.authorizationPolicy" -}}
{{- $root := first . }}
{{- $api := "" }}
{{- range list "security.istio.io/v1beta1" "security.istio.io/v1" }}
  {{- if or ($root.Capabilities.APIVersions.Has .) ($root.Capabilities.APIVersions.Has (print . "/AuthorizationPolicy")) }}
    {{- $api = . }}
  {{- end }}
{{- end }}
{{- if $api }}
{{- $admitted := list (printf "*/ns/%s/sa/%s" $root.Release.Namespace (include "zookit.name" $root)) }}
{{- /* The conditions of each rule. An address is denied if, for every block, it is outside the block or among its exceptions. */}}
{{- $rules := list list }}
{{- range $index, $peer := ($root.Values.networkPolicy).extraPeers }}
  {{- if $peer.ipBlock }}
    {{- $narrowed := list }}
    {{- range $conditions := $rules }}
      {{- $narrowed = dict "key" "source.ip" "notValues" (list $peer.ipBlock.cidr) | append $conditions | append $narrowed }}
      {{- with $peer.ipBlock.except }}
        {{- $narrowed = dict "key" "source.ip" "values" . | append $conditions | append $narrowed }}
      {{- end }}
    {{- end }}
    {{- $rules = $narrowed }}
  {{- else if $peer.serviceAccount }}
    {{- $account := splitList "/" $peer.serviceAccount }}
    {{- $admitted = printf "*/ns/%s/sa/%s" (first $account) (last $account) | append $admitted }}
  {{- else }}
    {{- fail (printf "this cluster has Istio, which identifies a pod by its service account, not by its labels: set networkPolicy.extraPeers[%d].serviceAccount to NAMESPACE/NAME. If the servers are not in an ambient mesh, you can set networkPolicy.istio=false instead" $index) }}
  {{- end }}
{{- end }}
---
apiVersion: {{ $api }}
kind: AuthorizationPolicy
metadata:
  name: {{ printf "%s-members" (include "zookit.name" $root) | quote }}
  labels:
    {{- include "zookit.labels" $root | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "zookit.selector" $root | nindent 6 }}
  action: DENY
  rules:
    {{- range $conditions := $rules }}
    - from:
        - source:
            principals: ["*"]
            notPrincipals: {{ toJson $admitted }}
      to:
        - operation:
            ports:
              {{- range last $ }}
              - {{ atoi . | quote }}
              {{- end }}
      {{- with $conditions }}
      when: {{ toJson . }}
      {{- end }}
    {{- end }}
{{- end }}
{{- end -}}
