# One venue at http://127.0.0.1:8080. Plain HTTP is safe only because the port is published on loopback.
name: calx
services:
  venue:
    image: calx
    init: true
    restart: unless-stopped
    stop_grace_period: 70s
    shm_size: 2g
    environment:
      CALX_SETTINGS: |
        http = "0.0.0.0:8080"
        insecure-http = true
    ports:
      - 127.0.0.1:8080:8080
    volumes:
      - venue:/var/lib/calx
volumes:
  venue:
