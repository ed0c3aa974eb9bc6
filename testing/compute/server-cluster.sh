#!/bin/bash
# Three servers join as one cluster with `serve` and `join --servers`. torchrun trains on two of them, loses the first, and goes on with the third.
#
# The venue and each server have a network namespace of their own. Needs root, and micromamba, which fetches PyTorch once.
torch=/var/cache/calx-tests/torch
if [ "${1:-}" != inside ]; then
  [ -e $torch ] || micromamba create -qy -p $torch -c conda-forge python=3.12 pytorch-cpu 'libblas=*=*openblas' || exit
  exec unshare --net --mount "$0" inside
fi
# Jobs see the servers' /opt.
mount --bind $torch /opt || exit
servers=3 serve_options=()
# shellcheck source=testing/compute/cluster-rig.sh
. "$(dirname "$0")/cluster-rig.sh"

start_venue
connect_servers
for server in 1 2 3; do serve $server; done
openssl genpkey -algorithm ed25519 -out other.key
join --token none --key other.key >join.log 2>&1 && exit 1
grep 'another key' join.log

join --key cluster.key --token "$(as_seller api private/grid.create_join_token | jq -r .token)" >join.log 2>&1
# The servers share this machine's cores, so each can prove only a small part of the speed that it has measured alone.
for grade in server?/grade.json; do
  jq 'with_entries(select(.key | test("^(tflops|memory)")).value /= 50)' "$grade" >lower.json
  mv lower.json "$grade"
done
start agent "$root/calx" provider run --dir agent --vacate
await slowly holds public/grid.get_prices 'map(.available) | add == 3'
await slowly holds public/grid.get_prices 'all(.interconnect | test("^tcp .* Gbit/s"))'
say "the offer states the measured network"

mkdir src && cp "$root/testing/compute/cluster-train.py.txt" src/train.py
cat >train.yaml <<'END'
resources: {cores: 1}
nodes: 2
folder: src
env: {OMP_NUM_THREADS: 1}
command: /opt/bin/python /opt/bin/torchrun --rdzv-backend c10d --rdzv-endpoint $MASTER_ADDR:29400 train.py
outputs: [out]
checkpoint_every: 10s
END
read -r _ job _ < <(calx compute run train.yaml --yes --detach)
await_line 'rank 1 of 2 starts at step 0'
# Each step leaves 0.8 of the error: 3 and -2 times 1 - 0.8^20.
await_line 'step 20 has the weights 2.97 -1.98'
await slowly job_is .outputs
say "it has trained on two servers, and has a checkpoint"

leases() { compgen -G "server$1/leases/[0-9]*"; }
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

calx lease rent --model CPU --cores 2 --hours 1 --yes --json >run.log
lease=$(jq .lease_id run.log)
calx lease check "$lease"
await slowly holds "private/grid.get_lease?lease_id=$lease" '[.. | strings | select(test("a challenge"))] | length == 2'
[ "$(calx lease show "$lease" | tee job.log | grep -c 'passed a challenge')" = 2 ]
say "two servers have passed a challenge"
