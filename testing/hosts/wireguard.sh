#!/bin/bash
# Sends a datagram of Aeron's size between two network namespaces, through the tunnel that `calx host wireguard` has written
# into FOLDER for the hosts 192.0.2.1 and 192.0.2.2, and captures the link between them.
#
# Needs root, and: apt-get install --no-install-recommends iproute2 python3 wireguard-go wireguard-tools
set -euo pipefail
PATH=$PATH:/usr/sbin
folder=$1
ns=cxwg$$
# Debian 12 installs wireguard-go under this name. wg-quick uses it only if the kernel has no module.
WG_QUICK_USERSPACE_IMPLEMENTATION=$(type -P wireguard-go || type -P wireguard || true)
export WG_QUICK_USERSPACE_IMPLEMENTATION

clean_up() {
  for host in 1 2; do
    ip netns pids "$ns-$host" | xargs -r kill
    ip netns delete "$ns-$host"
  done
}

ip netns add "$ns-1"
ip netns add "$ns-2"
trap clean_up EXIT
ip -n "$ns-1" link add eth0 type veth peer name eth0 netns "$ns-2"
for host in 1 2; do
  ip -n "$ns-$host" address add "192.0.2.$host/24" dev eth0
  ip -n "$ns-$host" link set eth0 up
  # Both interfaces have the same name, so each needs its own folder for its control socket.
  ip netns exec "$ns-$host" sh -c "mount -t tmpfs run /run && wg-quick up '$folder/192.0.2.$host/calx0.conf'" >"$folder/$host.log" 2>&1 ||
    { cat "$folder/$host.log" && exit 1; }
done

ip netns exec "$ns-1" python3 -c '
import socket, time
sender = socket.socket(type=socket.SOCK_DGRAM)
while True:
    sender.sendto(b"an order".ljust(1408), ("10.77.0.2", 20000))
    time.sleep(0.2)' >/dev/null 2>&1 &
ip netns exec "$ns-2" python3 -c '
import socket
ALL_PROTOCOLS = 3
link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
link.bind(("eth0", ALL_PROTOCOLS))
node = socket.socket(type=socket.SOCK_DGRAM)
node.bind(("10.77.0.2", 20000))
node.settimeout(60)
data, (source, _) = node.recvfrom(2000)
print("received", data.decode().strip(), "from", source)
frame = b""
while len(frame) < len(data):
    frame = link.recv(2000)
    assert b"an order" not in frame
print("the link shows no order")'
