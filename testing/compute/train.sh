#!/bin/bash
# A buyer trains a PyTorch model in their own image on data from S3, is preempted, resumes, logs in and downloads the weights.
#
#   train.sh local|slurm java|python
#
# On Slurm it is a torchrun on two nodes, whose GPUs are simulated. The second word picks the buyer's command line; $PYTHON must have
# the Python SDK's dependencies. Needs what rig.sh does, and micromamba, which fetches PyTorch, SeaweedFS, rclone and Apptainer once.
engine=$1 client=$2
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

# Slurm's tenants must be able to read it.
cache=/var/cache/calx-tests
[ -e $cache/tools ] || micromamba create -qy -p $cache/tools -c conda-forge seaweedfs rclone apptainer
[ -e $cache/torch ] || micromamba create -qy -p $cache/torch -c conda-forge python=3.12 pytorch-cpu 'libblas=*=*openblas'
PATH=$PATH:$cache/tools/bin
registry_folder=$cache/registry
export PYTHONPATH=$root/sdk/python/src

buyer() { if [ "$client" = java ]; then calx compute "$@"; else "${PYTHON:-python3}" -m calx.compute "$@"; fi; }
say() { echo "$SECONDS s: $*"; }
logged() { api "private/grid.get_logs?job_id=$1" | jq -r .data | base64 -d | tee job.log | grep "$2"; }
logged_or_over() { logged "$@" || holds "private/grid.get_job?job_id=$1" '.job.state | test("failed|cancelled|succeeded")'; }
await_line() { await logged_or_over "$@" && logged "$@" || { api "private/grid.get_job?job_id=$1" && false; }; }

export AWS_ACCESS_KEY_ID=buyer AWS_SECRET_ACCESS_KEY=$RANDOM-secret-$RANDOM AWS_ENDPOINT_URL=http://127.0.0.1:$((port + 2))
s3() { rclone -q --config /dev/null --s3-provider Other --s3-env-auth --s3-endpoint "$AWS_ENDPOINT_URL" "$@"; }
mkdir s3
echo "{\"identities\": [{\"name\": \"buyer\", \"actions\": [\"Admin\"],
  \"credentials\": [{\"accessKey\": \"buyer\", \"secretKey\": \"$AWS_SECRET_ACCESS_KEY\"}]}]}" >s3.json
start s3 weed server -dir=s3 -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=100 -volume.max=20 \
  -master.port=$((port + 3)) -master.port.grpc=$((port + 4)) -volume.port=$((port + 5)) -volume.port.grpc=$((port + 6)) \
  -filer.port=$((port + 7)) -filer.port.grpc=$((port + 8)) -s3 -s3.port=$((port + 2)) -s3.port.grpc=$((port + 9)) -s3.port.iceberg=0 \
  -s3.config=s3.json
publish_image "$(realpath $cache/torch)"
start_venue
open_rival
awk 'BEGIN { for (x = -3; x < 3; x += 0.02) print x, sin(x) }' >'sine wave+1.txt'
await s3 copy 'sine wave+1.txt' :s3:bucket/data

if [ "$engine" = slurm ]; then
  mkdir slurm && mkfifo slurm.in && exec 7<>slurm.in
  "$root/testing/clusters/slurm.sh" slurm <slurm.in >slurm.log 2>&1 7>&- &
  daemons=($! "${daemons[@]}")
  await grep ready slurm.log
  export SLURM_CONF=$dir/slurm/slurm.conf
  mkdir -p agent $cache/images && ln -s $cache/images agent/images
  start_provider --engine slurm --simulated --interconnect ethernet --tenant-group "$(sed -n 's/^ready //p' slurm.log)" \
    --scratch slurm/scratch --telemetry slurm/telemetry -- --storage "$AWS_ENDPOINT_URL"
  resources='model: H100, gpus: 8' nodes=2 everything=(--model H100 --gpus 24)
else
  start_provider --cores 2 -- --storage "$AWS_ENDPOINT_URL"
  resources='cores: 2' nodes=1 everything=(--model CPU --cores 2)
fi
say "the provider has joined"

mkdir src && cp "$root/testing/compute/train.py.txt" src/train.py
cat >train.yaml <<END
resources: {$resources, tier: spot}
nodes: $nodes
image: $registry/train:1
folder: src
inputs: {data: s3://bucket/data}
env: {OMP_NUM_THREADS: 1}
command: torchrun train.py
outputs: [checkpoints]
END
keys=(--env AWS_ACCESS_KEY_ID=buyer --env AWS_SECRET_ACCESS_KEY --env "AWS_ENDPOINT_URL=$AWS_ENDPOINT_URL")
read -r _ job _ _ lease < <(buyer run train.yaml --yes --detach "${keys[@]}")
await_line "$job" "rank $((nodes - 1)) of $nodes starts at step 0"
await_line "$job" 'step 100 '

as_rival buyer rent "${everything[@]}" --hours 1 --yes >/dev/null
firm=$(as_rival api private/grid.get_leases | jq '.leases[0].lease_id')
await holds "private/grid.get_job?job_id=$job" .outputs
preempted=$(api "private/grid.get_lease?lease_id=$lease" | jq '.notes[] | select(.text | startswith("preempted")) | .time_s')
saved=$(logged "$job" 'saved after SIGTERM' | awk '{print $NF}')
say "preempted, and saved at step $saved"
[ "$(as_rival buyer ssh "$firm" -i key -- whoami)" = calx ]
as_rival buyer release "$firm" --yes >/dev/null
await_line "$job" "rank $((nodes - 1)) of $nodes starts at step $saved"
resumed=$(api "private/grid.get_job?job_id=$job" | jq .job.lease_id)

buyer ssh "$resumed" -i key -- 'cat /proc/[0-9]*/cmdline 2>/dev/null | grep -c train.py; ls checkpoints' | grep -x model.pt
touch stop && buyer cp -i key stop "$resumed:stop"
buyer logs "$job" --follow | tail -n 1
buyer outputs "$job" results
$cache/torch/bin/python -c 'import sys; sys.path.append("src"); import train; train.verify("results/checkpoints/model.pt")'
say "the weights load"

cat >count.yaml <<END
resources: {${resources% *} 1}
volumes: {notes: notes}
command: mkdir -p out; head -c 17M /dev/zero >out/big; echo 1 >>out/runs; echo 2 >>notes/runs; cat out/runs notes/runs | xargs
outputs: [out]
outputs_to: s3://bucket/results
END
[ "$(buyer run count.yaml --yes "${keys[@]}")" = '1 2' ]
[ "$(buyer run count.yaml --yes "${keys[@]}")" = '1 1 2 2' ]
s3 cat :s3:bucket/results/out/big | cmp - <(head -c 17M /dev/zero)
say "outputs in S3 and a volume outlive their jobs"

summary='private/get_account_summary?currency=USD'
total() { awk -F, '{ sum += $1 } END { printf "%.6f", sum }'; }
await_payment() {
  await holds private/grid.get_leases 'all(.leases[]; .state == "settled")'
  billed=$(buyer bill | tail -n +2 | tee -a bill.csv | total)
  await holds "$summary" "(1000 - .balance - $billed | fabs) < 1e-7 and $billed > 0"
}
await_payment
as_rival await_payment
billed=$(total <bill.csv)
usage=$(awk -F, '$12 == "Usage"' bill.csv | total)
# The venue keeps 2.5 % of the usage, rounded down to a micro in each payment, of which there is at most one for each line of the bills.
await as_seller holds "$summary" ".balance - 1000 - $billed + 0.025 * $usage | . > -1e-7 and . < $(wc -l <bill.csv) * 1e-6"
if [ "$engine" = slurm ]; then
  # The grace time after a preemption is free.
  accounted=$(SLURM_TIME_FORMAT=%s sacct -aXnP -S now-1hours --name "calx-$lease-$job-1,calx-$resumed-$job-2" -o Start,End |
    awk -F'|' -v cut="$preempted" '{ sum += 16 * (($1 < cut && $2 > cut ? cut : $2) - $1) } END { print sum }')
  holds private/grid.get_leases "[.leases[] | select(.lease_id == $lease or .lease_id == $resumed).used_s] | add == $accounted" >/dev/null
  say "sacct and the bill have $accounted GPU-seconds"
fi
say "the bills and the ledgers have $billed"
