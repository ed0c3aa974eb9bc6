#!/bin/bash
# A model is sharded over two servers. A third joins meanwhile, and takes over from one that is lost.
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
token=$(as_seller api private/grid.create_join_token | jq -r .token)
servers=2 join --key cluster.key --token "$token" >join.log 2>&1
start agent "$root/calx" provider run --dir agent --vacate
await slowly holds public/grid.get_prices 'map(.available) | add == 2'
calx offer list | tee run.log | grep 'tcp .* Gbit/s'
say "two servers are on offer"

mkdir src && cp "$root/testing/compute/sharded-train.py.txt" src/train.py
cat >train.yaml <<'END'
resources: {cores: 1}
nodes: 2
folder: src
env: {OMP_NUM_THREADS: 1}
command: /opt/bin/python /opt/bin/torchrun train.py
outputs: [out]
checkpoint_every: 10s
END
read -r _ job _ < <(calx job run train.yaml --yes --detach)
await_line 'rank 0 has saved step 20'
await_line 'rank 1 has saved step 20'

join --key cluster.key --token "$token" >join.log 2>&1
await slowly holds public/grid.get_prices 'map(.capacity) | add == 3'
from=2 join --key cluster.key --token "$token" >join.log 2>&1 && exit 1
grep '10.77.0.1 has a lease' join.log
job_is '.job.state == "running" and .job.attempt == 1'
say "a third server has joined while the job runs"

has_checkpoint() { rm -rf halfway && job_is .outputs && calx job download "$job" halfway && [ -e halfway/out/20/.metadata ]; }
await slowly has_checkpoint
ip link set cable1 down
await_line 'rank 0 starts at step 20'
await_line 'rank 1 starts at step 20'
await slowly job_is "($is_over) and (.is_delivering | not)"
job_is '.job.state == "succeeded"'
calx job download "$job" results
say "the first server was lost, and the job has resumed"

mkdir laptop && cd laptop
OMP_NUM_THREADS=1 GLOO_SOCKET_IFNAME=lo /opt/bin/python /opt/bin/torchrun --nproc-per-node 2 --master-addr 127.0.0.1 ../src/train.py >../run.log 2>&1
/opt/bin/python ../src/train.py compare ../results/out/40 out/40 ../halfway/out/20
cd .. && ip link set cable1 up
is_empty() { ! compgen -G 'server?/lease-*.json'; }
await slowly is_empty
await slowly holds public/grid.get_prices 'map(.available) | add == 3'

from=2 join --key cluster.key --token "$token" >join.log 2>&1
await slowly holds public/grid.get_prices 'map(.available) | add == 2'
say "the first server has left"
