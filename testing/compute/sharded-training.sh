#!/bin/bash
# Two servers join over SSH, and serve an instance. Then a model is sharded over them. A third joins meanwhile, and takes over from one that is lost.
#
# The venue and each server have a network namespace of their own. Needs root, and micromamba, which fetches PyTorch once.
torch=/var/cache/calx-tests/torch
if [ "${1:-}" != inside ]; then
  [ -e $torch ] || micromamba create -qy -p $torch -c conda-forge python=3.12 pytorch-cpu 'libblas=*=*openblas' || exit
  exec unshare --net --mount "$0" inside
fi
# Jobs see the servers' /opt.
mount --bind $torch /opt || exit
servers=3
# shellcheck source=testing/compute/cluster-rig.sh
. "$(dirname "$0")/cluster-rig.sh"

start_venue
connect_servers
token=$(as_seller api private/grid.create_join_token | jq -r .token)

# Each server has a real sshd. Its calx has a folder and a core of its own, and this script plays systemd.
ssh-keygen -q -t ed25519 -N '' -f host-key
mkdir -p /run/sshd laptop-bin
printf '#!/bin/sh\nexec %s -F /dev/null -i %s -o UserKnownHostsFile=%s "$@"\n' "$(type -P ssh)" "$dir/key" "$dir/known" >laptop-bin/ssh
echo "10.77.0.* $(cat host-key.pub)" >known
for server in 1 2 3; do
  mkdir "bin$server"
  cat >"bin$server/calx" <<END
#!/bin/bash
exec taskset -c $((server % $(nproc))) "$root/calx" "\${@//\/var\/lib\/calx-provider/$dir/server$server}"
END
  printf '#!/bin/sh\necho "$*" >>%s\n' "$dir/units$server" >"bin$server/systemctl"
  start "sshd$server" nsenter --net="/run/netns/server$server" "$(type -P sshd)" -De -f /dev/null -h "$dir/host-key" \
    -o AuthorizedKeysFile="$dir/key.pub" -o StrictModes=no -o SetEnv="PATH=$dir/bin$server:$PATH CALX_BUILD=never JAVA_HOME=${JAVA_HOME:-}"
done
chmod +x ./*bin*/*
join_hosts() {
  local server
  PATH=$dir/laptop-bin:$PATH calx provider join --cluster pod --url "$CALX_URL" --token "$token" --cores 1 --price 3.60 --outbound \
    --hosts "$(printf '10.77.0.%s\n' "$@" | paste -sd,)" >join.log 2>&1
  for server; do
    grep -x 'restart calx-provider' "units$server"
    start "agent$server" nsenter --net="/run/netns/server$server" "bin$server/calx" provider run --dir /var/lib/calx-provider --vacate
  done
}
join_hosts 1 2
await slowly holds public/grid.get_prices 'map(.available) | add == 2'
await slowly holds public/grid.get_prices 'all(.interconnect | test("^tcp .* Gbit/s"))'
say "two servers are on offer"

calx instance start box --cores 1 --disk 1 --image localhost/calx-trial:2 --yes >run.log 2>&1
calx instance ssh box -i key -- 'echo kept >note'
calx instance stop box >run.log 2>&1
calx instance start box --yes >run.log 2>&1
[ "$(calx instance ssh box -i key -- cat note)" = kept ]
calx instance delete box --yes >run.log 2>&1
await slowly holds public/grid.get_prices 'map(.available) | add == 2'
say "they have served an instance"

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
lease=$(api "private/grid.get_job?job_id=$job" | jq .job.lease_id)
for rank in 0 1; do
  [ "$(calx lease ssh "$lease" --rank $rank -i key -- ls "out/20/*.distcp")" = "out/20/__${rank}_0.distcp" ]
done
say "each rank has its own shard, and takes a login"

# The job keeps this machine's cores busy, so the third server would measure a lower grade than its equal did.
mkdir server3 && cp server1/grade.json server3
join_hosts 3
await slowly holds public/grid.get_prices 'map(.capacity) | add == 3'
remove_first() { as_seller calx provider cluster remove 1 --node 10.77.0.1 >join.log 2>&1; }
remove_first && exit 1
grep '10.77.0.1 has lease' join.log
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
# A job inherits no variables, and one such as OPENBLAS_CORETYPE would change the last bits of the weights.
env -i OMP_NUM_THREADS=1 GLOO_SOCKET_IFNAME=lo /opt/bin/python /opt/bin/torchrun --nproc-per-node 2 --master-addr 127.0.0.1 ../src/train.py >../run.log 2>&1
/opt/bin/python ../src/train.py compare ../results/out/40 out/40 ../halfway/out/20
cd .. && ip link set cable1 up
is_empty() { ! compgen -G 'server?/leases/[0-9]*'; }
await slowly is_empty
await slowly holds public/grid.get_prices 'map(.available) | add == 3'

remove_first
await slowly holds public/grid.get_prices 'map(.available) | add == 2'
say "the first server has left"
