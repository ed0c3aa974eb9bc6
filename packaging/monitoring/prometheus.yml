# Scrapes one venue. calx up keeps the list of targets current.
# The venue's folder is private, so have a second list written where Prometheus can read it. In venue.conf:
#   targets-file = /var/lib/calx/targets.json
rule_files: [alerts.yml]
scrape_configs:
  - job_name: calx
    scrape_interval: 15s
    # For hosts with certificates, with the files of `calx host monitor`:
    # tls_config: { ca_file: /etc/prometheus/calx/ca.pem, cert_file: /etc/prometheus/calx/client.pem, key_file: /etc/prometheus/calx/client.pem }
    file_sd_configs:
      - files: [/var/lib/calx/targets.json]
    # Or, for a venue with metrics-address, as in a container:
    # http_sd_configs: [{ url: "http://venue-metrics:9464/targets" }]
