# A pod that ends asks how many servers there are to be: whether it leaves the ensemble or comes back.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
rules:
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    resourceNames: [{{ include "zookit.name" . | quote }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "zookit.name" . | quote }}
  labels:
    {{- include "zookit.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "zookit.name" . | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "zookit.name" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
