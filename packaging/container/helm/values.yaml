# The image that you built from the Containerfile.
image: ""
# A secret of type kubernetes.io/tls with a PKCS #8 key. Without one, set insecureHttp behind an ingress that ends TLS.
tlsSecret: ""
insecureHttp: false
# Options of calx init, used at the first start.
initArgs: []
# Further lines of venue.conf, such as trusted-proxies or runtime.heap.
settings: ""
storage: 100Gi
resources:
  requests: { cpu: "2", memory: 6Gi }
