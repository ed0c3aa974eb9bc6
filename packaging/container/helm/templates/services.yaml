apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: { app.kubernetes.io/instance: {{ .Release.Name | quote }} }
  # An access token and a FIX session are known only to their gateway.
  sessionAffinity: ClientIP
  ports:
    - { name: api, port: 8080, targetPort: api }
    {{- if .Values.fix }}
    - { name: fix, port: 9878, targetPort: fix }
    {{- end }}
    {{- if .Values.binary }}
    - { name: binary, port: 9900, targetPort: binary }
    {{- end }}
{{- if .Values.relay }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-relay
spec:
  selector: { app.kubernetes.io/instance: {{ .Release.Name | quote }}, calx/node: "0" }
  ports:
    - { name: relay, port: 9001, targetPort: relay }
{{- end }}
{{- if .Values.metrics }}
{{- range $node := until (int .Values.nodes) }}
---
# One for each node, since a pod knows only its own processes' metrics.
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}{{ if gt (int $.Values.nodes) 1 }}-{{ $node }}{{ end }}-metrics
spec:
  # A pod that is not ready is the one to watch.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/instance: {{ $.Release.Name | quote }}, calx/node: {{ $node | quote }} }
  ports:
    - { name: metrics, port: 9464, targetPort: metrics }
{{- end }}
{{- end }}
{{- if gt (int .Values.nodes) 1 }}
{{- range $node := until (int .Values.nodes) }}
---
# The name of a node's host. It leads to all of the pod's ports: the log, the services and the admin endpoints.
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ $node }}
spec:
  clusterIP: None
  # No node is ready before it has found the others.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/instance: {{ $.Release.Name | quote }}, calx/node: {{ $node | quote }} }
{{- end }}
{{- end }}
