{{- /* Rules between values, which the schema cannot explain. */}}
{{- $nodes := int (include "calx.nodes" .) }}
{{- $isReplicated := include "calx.isReplicated" . }}
{{- /* Kubernetes accepts a StatefulSet with a longer name, and then cannot label its pods. */}}
{{- $maxName := ternary 52 50 (empty .Values.hostsSecret) }}
{{- if gt (len .Release.Name) $maxName }}
{{- fail (printf "the release's name must have at most %d characters" $maxName) }}
{{- end }}
{{- with .Values }}
{{- if not (or .tlsSecret .insecureHttp) }}
{{- fail "set tlsSecret, or insecureHttp=true behind an ingress that ends TLS" }}
{{- end }}
{{- range $label, $_ := pick (.podLabels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance" "calx/node" "calx/feed" }}
{{- fail (printf "podLabels cannot set %s, by which the services and the network policy find their pods" $label) }}
{{- end }}
{{- if and .hostsSecret (or (eq $nodes 1) .initArgs .keysSecret (.database).url (.files).url (.archive).url (.restore).from) }}
{{- fail "hostsSecret needs nodes=3 or 5, and its folders replace initArgs, keysSecret, database, files, archive and restore" }}
{{- end }}
{{- if and (regexMatch "[0-9]" (toString (.upgrade).node)) (or (not .hostsSecret) (ge (int .upgrade.node) $nodes)) }}
{{- fail "upgrade.node needs hostsSecret, and must be below nodes" }}
{{- end }}
{{- if and $isReplicated (eq $nodes 5) }}
{{- fail "five nodes need hostsSecret" }}
{{- end }}
{{- if and $isReplicated (not (and .keysSecret (.database).url (.files).url (.archive).url)) }}
{{- fail "three pods need keysSecret, database.url, files.url and archive.url; for one pod, set nodes=1" }}
{{- end }}
{{- if ne (empty (.archive).url) (empty (.archive).recipients) }}
{{- fail "set archive.url and archive.recipients together" }}
{{- end }}
{{- if and (.archive).url (not .keysSecret) }}
{{- fail "archive.url needs keysSecret, for the key of its restore drills" }}
{{- end }}
{{- if and (.database).passwordSecret (not (.database).url) }}
{{- fail "database.passwordSecret needs database.url" }}
{{- end }}
{{- if and (.s3).role (.s3).credentialsSecret }}
{{- fail "set s3.role or s3.credentialsSecret, not both" }}
{{- end }}
{{- if and (or (.restore).at (.restore).keySecret) (not (.restore).from) }}
{{- fail "restore.at and restore.keySecret need restore.from" }}
{{- end }}
{{- if and (.restore).from (not (or .keysSecret (.restore).keySecret)) }}
{{- fail "restore.from needs keysSecret or restore.keySecret" }}
{{- end }}
{{- if and (.archive).url (regexMatch "--(archive|nodes|hosts)" (join " " .initArgs)) }}
{{- fail "with archive.url, initArgs takes none of --archive, --nodes and --hosts" }}
{{- end }}
{{- end }}
{{- /* An upgrade that forgets its values must not replace the venue's pods. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- if or $.Values.hostsSecret (ne (eq .spec.podManagementPolicy "Parallel") (not (empty $isReplicated))) }}
{{- fail "these values change the number of pods; give the release's own values, or see 'From one pod to three' in docs/operating/kubernetes.md" }}
{{- end }}
{{- end }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-0" .Release.Name) }}
{{- if and (not $.Values.hostsSecret) (eq (get .spec.selector.matchLabels "app.kubernetes.io/instance") $.Release.Name) }}
{{- fail "this release has a StatefulSet for each node; keep hostsSecret, or see 'From hostsSecret' in docs/operating/kubernetes.md" }}
{{- end }}
{{- end }}
