# The image that you built from the Containerfile.
image: ""
# A secret of type kubernetes.io/tls. Without one, set insecureHttp behind an ingress that ends TLS.
tlsSecret: ""
insecureHttp: false
# 1, 3 or 5. More than one needs hostsSecret, and as many Kubernetes nodes.
nodes: 1
# A secret with node-0.tar and so on, the folders of `calx init --hosts`. See "Containers" in docs/operating/processes.md.
hostsSecret: ""
# Options of calx init, used at the first start of a venue with one node.
# Once customers have money, calx status fails without --trial or an archive; see docs/operating/protect.md.
initArgs: []
# Further lines of venue.conf, such as trusted-proxies or runtime.heap.
settings: ""
# FIX at port 9878 and binary order entry at port 9900 of the service.
fix: false
binary: false
# The compute market's relay, at port 9001 of the service RELEASE-relay. It needs the compute market.
relay: false
# All processes' metrics, without TLS or a password, at port 9464 of the service RELEASE-metrics, or RELEASE-0-metrics and so on.
metrics: false
# Relays for users who watch prices, at port 8080 of the service RELEASE-feed. See docs/operating/relays.md.
feedRelays:
  # Each takes 19,000 WebSockets.
  replicas: 0
  # The pods' addresses, such as 10.244.0.0/16, or a list of such ranges.
  # They are added to the gateway's trusted-proxies, so any pod there can state clients' addresses.
  podNetwork: ""
  # With tlsSecret, a name in its certificate. Relays trust the certificates in that secret, so it should include the issuer's.
  tlsName: ""
  # Further lines of a relay's file, such as the trusted-proxies of your load balancer, or ops for metrics.
  settings: ""
  resources:
    requests: { cpu: 500m, memory: 768Mi }
backups:
  # Public keys of age. With any, the first node writes scheduled backups to a volume of their own.
  recipients: []
  every: 1d
  keep: 7
  storage: 200Gi
  storageClass: ""
storage: 100Gi
resources:
  requests: { cpu: "2", memory: 6Gi }
