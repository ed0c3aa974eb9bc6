{{- if (.Values.feedRelays).replicas }}
{{- $name := printf "%s-feed" .Release.Name }}
{{- $pods := required "set feedRelays.podNetwork" .Values.feedRelays.podNetwork }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
spec:
  replicas: {{ int .Values.feedRelays.replicas }}
  selector:
    matchLabels: { calx/feed: {{ .Release.Name | quote }} }
  template:
    metadata:
      # Not the venue's label, by which its service finds the gateways.
      labels: { calx/feed: {{ .Release.Name | quote }} }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true }
      containers:
        - name: relay
          image: {{ required "set image" .Values.image | quote }}
          command: [sh, -c, 'printenv CALX_SETTINGS >/tmp/relay.conf && exec calx cluster gateway run --config /tmp/relay.conf']
          env:
            - { name: CALX_JAVA_OPTS, value: -Xms48m -Xmx512m -Xmn16m -XX:+UseSerialGC }
            - name: CALX_SETTINGS
              value: |
                http = "0.0.0.0:8080"
                {{- if .Values.tlsSecret }}
                tls { certificate = "/etc/calx/tls/tls.crt", key = "/etc/calx/tls/tls.key" }
                follow = ["https://{{ .Release.Name }}:8080"]
                follow-ca = "/etc/calx/tls/tls.crt"
                follow-name = {{ required "set feedRelays.tlsName" .Values.feedRelays.tlsName | quote }}
                {{- else }}
                follow = ["http://{{ .Release.Name }}:8080"]
                insecure-http = true
                trusted-proxies = {{ $pods | toStrings | toJson }}
                {{- end }}
                {{- .Values.feedRelays.settings | default "" | nindent 16 }}
          ports:
            - { name: api, containerPort: 8080 }
          readinessProbe:
            httpGet: { path: /readyz, port: api, scheme: {{ if .Values.tlsSecret }}HTTPS{{ else }}HTTP{{ end }} }
          resources: {{ toJson .Values.feedRelays.resources }}
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      {{- if .Values.tlsSecret }}
          volumeMounts:
            - { name: tls, mountPath: /etc/calx/tls, readOnly: true }
      volumes:
        - { name: tls, secret: { secretName: {{ .Values.tlsSecret | quote }} } }
      {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector: { calx/feed: {{ .Release.Name | quote }} }
  # An access token is known only to the gateway that a relay follows.
  sessionAffinity: ClientIP
  ports:
    - { name: api, port: 8080, targetPort: api }
{{- end }}
