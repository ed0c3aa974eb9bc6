#!/bin/bash
# Three servers join as one cluster. torchrun trains on two of them, loses the first, and goes on with the third.
#
# The venue and each server have a network namespace of their own. Needs root, and micromamba, which fetches PyTorch once.
torch=/var/cache/calx-tests/torch
if [ "${1:-}" != inside ]; then
  [ -e $torch ] || micromamba create -qy -p $torch -c conda-forge python=3.12 pytorch-cpu 'libblas=*=*openblas' || exit
  exec unshare --net --mount "$0" inside
fi
programs='ip bridge openssl jq curl slirp4netns' is_unedited=yes
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

say() { echo "$SECONDS s: $*"; }
logged() { api "private/grid.get_logs?job_id=$job" | jq -r .data | base64 -d | tee job.log | grep "$1"; }
slowly() { "$@" || { sleep 2 && false; }; }
job_is() { holds "private/grid.get_job?job_id=$job" "$1"; }
is_over='.job.state | test("failed|cancelled|succeeded")'
logged_or_over() { logged "$1" || job_is "$is_over"; }
await_line() { await slowly logged_or_over "$1" && logged "$1"; }
join() { calx provider join --dir agent --url "$CALX_URL" --price 3.60 --outbound --servers 10.77.0.1:7400,10.77.0.2:7400,10.77.0.3:7400 "$@"; }
serve() {
  start "server$1" nsenter --net="/run/netns/server$1" taskset -c $(($1 % $(nproc))) \
    "$root/calx" provider serve --dir "server$1" --cores 1 --listen "10.77.0.$1:7400" --key cluster.key
  await grep serving "server$1.log"
}

ip link set lo up
ip link add switch up type bridge
ip address add 10.77.0.254/24 dev switch
mkdir -p /run/netns && mount -t tmpfs netns /run/netns
# Jobs see the servers' /opt.
mount --bind $torch /opt
for server in 1 2 3; do
  ip netns add server$server
  ip link add cable$server up master switch type veth peer eth0 netns server$server
  printf 'link set lo up\nlink set eth0 up\naddress add 10.77.0.%s/24 dev eth0\n' $server | ip -n server$server -batch -
  serve $server
done

openssl genpkey -algorithm ed25519 -out other.key
join --token none --key other.key >join.log 2>&1 && exit 1
grep 'another key' join.log

start_venue
join --key cluster.key --token "$(as_seller api private/grid.create_join_token | jq -r .token)" >join.log 2>&1
measured=$(sed -n 's/^measured between the servers: //p' join.log)
start agent "$root/calx" provider run --dir agent --vacate
await slowly holds public/grid.get_prices 'map(.available) | add == 3'
holds public/grid.get_prices "all(.interconnect == \"$measured\")"
say "the offer states $measured"

mkdir src && cp "$root/testing/compute/cluster-train.py.txt" src/train.py
cat >train.yaml <<'END'
resources: {cores: 1}
nodes: 2
folder: src
env: {OMP_NUM_THREADS: 1}
command: /opt/bin/python /opt/bin/torchrun train.py
outputs: [out]
checkpoint_every: 10s
END
read -r _ job _ < <(calx compute run train.yaml --yes --detach)
await_line 'rank 1 of 2 starts at step 0'
# Each step leaves 0.8 of the error: 3 and -2 times 1 - 0.8^20.
await_line 'step 20 has the weights 2.97 -1.98'
await slowly job_is .outputs
say "it has trained on two servers, and has a checkpoint"

leases() { compgen -G "server$1/lease-*.json"; }
first=$(leases '?' | sort | sed -n '1s/server\(.\).*/\1/p')
ip link set "cable$first" down
await_line 'rank 0 of 2 starts at step 20'
await_line 'rank 1 of 2 starts at step 20'
await_line 'step 40 has the weights 3.00 -2.00'
await slowly job_is "$is_over"
job_is '.job.state == "succeeded"'
calx compute outputs "$job" results
[ -s results/out/model.pt ]
say "server $first was lost, and the weights fit"

ip link set "cable$first" up
is_empty() { ! leases '?'; }
await slowly is_empty
await slowly holds public/grid.get_prices 'map(.available) | add == 3'
say "the server is back on offer, and nothing is left of the lease"
