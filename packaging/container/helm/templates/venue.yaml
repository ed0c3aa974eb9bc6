{{- if not (or .Values.tlsSecret .Values.insecureHttp) }}
{{- fail "set tlsSecret, or insecureHttp=true behind an ingress that ends TLS" }}
{{- end }}
{{- $nodes := int .Values.nodes }}
{{- $isCluster := gt $nodes 1 }}
{{- if not (has $nodes (list 1 3 5)) }}
{{- fail "nodes must be 1, 3 or 5" }}
{{- end }}
{{- if ne $isCluster (not (empty .Values.hostsSecret)) }}
{{- fail "set hostsSecret for more than one node, and only then" }}
{{- end }}
{{- if and $isCluster .Values.initArgs }}
{{- fail "initArgs is for one node; give the options to calx init --hosts" }}
{{- end }}
{{- $venue := .Release.Name }}
{{- range $node := until $nodes }}
{{- /* A gateway adds its node's number to its ports, so each node has its own StatefulSet, and services go by the ports' names. */}}
{{- $name := ternary (printf "%s-%d" $venue $node) $venue $isCluster }}
{{- $hasBackups := and $.Values.backups.recipients (eq $node 0) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  # A second replica would be a second copy of this node.
  replicas: 1
  serviceName: {{ $name }}
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ $venue | quote }}
      {{- if $isCluster }}
      calx/node: {{ $node | quote }}
      {{- end }}
  template:
    metadata:
      labels: { app.kubernetes.io/instance: {{ $venue | quote }}, calx/node: {{ $node | quote }} }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 70
      # Without OnRootMismatch, each start would make the key files readable by the group.
      securityContext: { runAsNonRoot: true, fsGroup: 10001, fsGroupChangePolicy: OnRootMismatch }
      {{- if $isCluster }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/instance: {{ $venue | quote }} }
      {{- end }}
      containers:
        - name: venue
          image: {{ required "set image" $.Values.image | quote }}
          command: [sh, /opt/calx/launcher/container.sh]
          args: {{ toJson $.Values.initArgs }}
          env:
            {{- if $isCluster }}
            - { name: CALX_SEED, value: /etc/calx/seed/folder.tar }
            {{- end }}
            - name: CALX_SETTINGS
              value: |
                http = "0.0.0.0:8080"
                {{- if $.Values.tlsSecret }}
                tls { certificate = "/etc/calx/tls/tls.crt", key = "/etc/calx/tls/tls.key" }
                {{- else }}
                insecure-http = true
                {{- end }}
                {{- if $.Values.fix }}
                fix.address = "0.0.0.0:9878"
                {{- end }}
                {{- if $.Values.binary }}
                binary { enabled = true, address = "0.0.0.0:9900" }
                {{- end }}
                {{- if $.Values.relay }}
                services.grid.relay-address = "0.0.0.0:9001"
                {{- end }}
                {{- if $.Values.metrics }}
                metrics-address = "0.0.0.0:9464"
                {{- end }}
                {{- if $hasBackups }}
                {{- with $.Values.backups }}
                backups { folder = "/var/backups/calx", every = {{ .every }}, keep = {{ int .keep }}, recipients = {{ toJson .recipients }} }
                {{- end }}
                {{- end }}
                {{- $.Values.settings | nindent 16 }}
                {{- /* Added last, so that a list in the settings does not shut the relays out. */}}
                {{- range ($.Values.feedRelays).podNetwork | default list | toStrings }}
                trusted-proxies += {{ quote . }}
                {{- end }}
          ports:
            - { name: api, containerPort: {{ add 8080 $node }} }
            {{- if $.Values.fix }}
            - { name: fix, containerPort: {{ add 9878 $node }} }
            {{- end }}
            {{- if $.Values.binary }}
            - { name: binary, containerPort: {{ add 9900 $node }} }
            {{- end }}
            {{- if $.Values.relay }}
            - { name: relay, containerPort: 9001 }
            {{- end }}
            {{- if $.Values.metrics }}
            - { name: metrics, containerPort: 9464 }
            {{- end }}
          readinessProbe:
            httpGet: { path: /readyz, port: api, scheme: {{ if $.Values.tlsSecret }}HTTPS{{ else }}HTTP{{ end }} }
          resources: {{ toJson $.Values.resources }}
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: venue, mountPath: /var/lib/calx }
            - { name: shm, mountPath: /dev/shm }
            {{- if $.Values.tlsSecret }}
            - { name: tls, mountPath: /etc/calx/tls, readOnly: true }
            {{- end }}
            {{- if $isCluster }}
            - { name: seed, mountPath: /etc/calx/seed, readOnly: true }
            {{- end }}
            {{- if $hasBackups }}
            - { name: backups, mountPath: /var/backups/calx }
            {{- end }}
      volumes:
        - { name: shm, emptyDir: { medium: Memory, sizeLimit: 2Gi } }
        {{- if $.Values.tlsSecret }}
        - { name: tls, secret: { secretName: {{ $.Values.tlsSecret | quote }} } }
        {{- end }}
        {{- if $isCluster }}
        - name: seed
          secret:
            secretName: {{ $.Values.hostsSecret | quote }}
            items: [{ key: node-{{ $node }}.tar, path: folder.tar }]
        {{- end }}
        {{- if $hasBackups }}
        - { name: backups, persistentVolumeClaim: { claimName: {{ $venue }}-backups } }
        {{- end }}
  volumeClaimTemplates:
    - metadata: { name: venue }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ $.Values.storage }} } }
{{- end }}
{{- if $isCluster }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $venue }}
spec:
  minAvailable: {{ sub $nodes 1 }}
  selector:
    matchLabels: { app.kubernetes.io/instance: {{ $venue | quote }} }
{{- end }}
