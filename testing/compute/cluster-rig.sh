# shellcheck shell=bash disable=SC2154
# Makes $servers servers, each in a network namespace. The caller has its own network and mounts.
programs='ip bridge openssl jq curl slirp4netns socat' is_unedited=yes
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

say() { echo "$SECONDS s: $*"; }
logged() { api "private/grid.get_logs?job_id=$job" | jq -r .data | base64 -d | tee job.log | grep "$1"; }
slowly() { "$@" || { sleep 2 && false; }; }
job_is() { holds "private/grid.get_job?job_id=$job" "$1"; }
is_over='.job.state | test("failed|cancelled|succeeded")'
logged_or_over() { logged "$1" || job_is "$is_over"; }
await_line() { await slowly logged_or_over "$1" && logged "$1"; }
join() { calx provider join --dir agent --url "$CALX_URL" --price 3.60 --outbound --servers "$(seq -s, -f 10.77.0.%g:7400 "$servers")" "$@"; }
serve() {
  start "server$1" nsenter --net="/run/netns/server$1" taskset -c $(($1 % $(nproc))) \
    "$root/calx" provider serve --dir "server$1" --cores 1 --listen "10.77.0.$1:7400" --key cluster.key "${serve_options[@]}"
  await grep serving "server$1.log"
}
# Agents speak plain HTTP only to loopback, so that of each server leads over its cable to the venue's.
connect_servers() {
  local to server
  for to in "$port" $(api public/grid.get_relay | jq '.port | select(. > 0)'); do
    start "socat$to" socat "TCP-LISTEN:$to,bind=10.77.0.254,fork,nodelay" "TCP:127.0.0.1:$to,nodelay"
    for server in $(seq "$servers"); do
      start "socat$to-$server" nsenter --net="/run/netns/server$server" \
        socat "TCP-LISTEN:$to,bind=127.0.0.1,fork,nodelay" "TCP:10.77.0.254:$to,nodelay"
    done
  done
}

ip link set lo up
ip link add switch up type bridge
ip address add 10.77.0.254/24 dev switch
mkdir -p /run/netns && mount -t tmpfs netns /run/netns
for server in $(seq "$servers"); do
  ip netns add "server$server"
  ip link add "cable$server" up master switch type veth peer eth0 netns "server$server"
  printf 'link set lo up\nlink set eth0 up\naddress add 10.77.0.%s/24 dev eth0\n' "$server" | ip -n "server$server" -batch -
done
