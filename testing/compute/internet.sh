# shellcheck shell=bash
# Moves the calling script into a network of its own, whose only other host stands in for Docker Hub, PyPI and DNS. Source it before
# rig.sh, and call start_internet after that. Needs what stock-image.sh does, Node, keytool, and: apt-get install iproute2 slirp4netns
set -euo pipefail
PATH=$PATH:/usr/sbin
index=/var/cache/calx-tests/index
if [ -z "${CALX_RIG_IS_APART:-}" ]; then
  "$(dirname "${BASH_SOURCE[0]}")/stock-image.sh"
  if [ ! -e $index/complete ]; then
    download() { "${PYTHON:-python3}" -m pip -q download --only-binary=:all: -d $index --python-version "$@"; }
    download 3.12 jupyterlab tqdm
    download "$(/usr/bin/python3 -V | cut -d ' ' -f 2)" websockets typing-extensions
    touch $index/complete
  fi
  CALX_RIG_IS_APART=1 exec unshare --net --mount "$0" "$@"
fi
ip link set lo up
# As Debian and Ubuntu mount it.
mount -t tmpfs -o noexec,nosuid,nodev,mode=755 run /run

# Jobs may reach neither private networks nor their machine's, so the host is one hop away, at an address for examples (RFC 5737).
# shellcheck disable=SC2154 # rig.sh sets dir and root
start_internet() {
  local host=203.0.113.10
  ip netns add internet
  ip link add uplink type veth peer name downlink netns internet
  printf '%s\n' 'address add 192.0.2.2/30 dev uplink' 'link set uplink up' "route add $host via 192.0.2.1" | ip -batch -
  printf '%s\n' 'address add 192.0.2.1/30 dev downlink' 'link set downlink up' "address add $host dev lo" 'link set lo up' |
    ip -n internet -batch -
  echo "nameserver $host" >resolv.conf
  echo "127.0.0.1 localhost $(hostname)" >hosts
  # With systemd it is a link into /run.
  [ -e /etc/resolv.conf ] || install -D /dev/null "$(readlink -m /etc/resolv.conf)"
  for file in resolv.conf hosts; do mount --bind $file /etc/$file; done

  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=internet -keyout internet.key -out internet.pem \
    -addext subjectAltName=DNS:pypi.org,DNS:registry-1.docker.io,DNS:auth.docker.io 2>/dev/null
  keytool -importcert -noprompt -file internet.pem -keystore internet.jks -storetype JKS -storepass public 2>/dev/null
  export SSL_CERT_FILE=$dir/internet.pem PIP_CERT=$dir/internet.pem CURL_CA_BUNDLE=$dir/internet.pem PIP_CONFIG_FILE=/dev/null
  export CALX_JAVA_OPTS="${CALX_JAVA_OPTS:-} -Djavax.net.ssl.trustStore=$dir/internet.jks"
  start internet ip netns exec internet node "$root/ui/e2e/internet.mjs" $host /var/cache/calx-tests
  await curl -f https://pypi.org/simple/tqdm/
}
