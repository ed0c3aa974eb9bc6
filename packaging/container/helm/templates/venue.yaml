{{- if not (or .Values.tlsSecret .Values.insecureHttp) }}
{{- fail "set tlsSecret, or insecureHttp=true behind an ingress that ends TLS" }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: { app.kubernetes.io/instance: {{ .Release.Name | quote }} }
  ports:
    - { name: api, port: 8080 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  # A second replica would be a second venue.
  replicas: 1
  serviceName: {{ .Release.Name }}
  selector:
    matchLabels: { app.kubernetes.io/instance: {{ .Release.Name | quote }} }
  template:
    metadata:
      labels: { app.kubernetes.io/instance: {{ .Release.Name | quote }} }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 70
      # Without OnRootMismatch, each start would make the key files readable by the group.
      securityContext: { runAsNonRoot: true, fsGroup: 10001, fsGroupChangePolicy: OnRootMismatch }
      containers:
        - name: venue
          image: {{ required "set image" .Values.image | quote }}
          command: [sh, /opt/calx/launcher/container.sh]
          args: {{ toJson .Values.initArgs }}
          env:
            - name: CALX_SETTINGS
              value: |
                http = "0.0.0.0:8080"
                {{- if .Values.tlsSecret }}
                tls { certificate = "/etc/calx/tls/tls.crt", key = "/etc/calx/tls/tls.key" }
                {{- else }}
                insecure-http = true
                {{- end }}
                {{- .Values.settings | nindent 16 }}
          readinessProbe:
            httpGet: { path: /readyz, port: 8080, scheme: {{ if .Values.tlsSecret }}HTTPS{{ else }}HTTP{{ end }} }
          resources: {{ toJson .Values.resources }}
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: venue, mountPath: /var/lib/calx }
            - { name: shm, mountPath: /dev/shm }
            {{- if .Values.tlsSecret }}
            - { name: tls, mountPath: /etc/calx/tls, readOnly: true }
            {{- end }}
      volumes:
        - { name: shm, emptyDir: { medium: Memory, sizeLimit: 2Gi } }
        {{- if .Values.tlsSecret }}
        - { name: tls, secret: { secretName: {{ .Values.tlsSecret | quote }} } }
        {{- end }}
  volumeClaimTemplates:
    - metadata: { name: venue }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ .Values.storage }} } }
