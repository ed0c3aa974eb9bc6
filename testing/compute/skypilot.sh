#!/bin/bash
# Runs examples of SkyPilot's to their end on one core, on the venue of `calx init` as it is.
#
#   skypilot.sh CHECKOUT java|python
#
# SkyPilot's default image cannot be fetched here, so the provider mirrors it with one that is built like it: Debian, a user with sudo,
# conda, and the one wheel that the examples install. Needs what rig.sh and stock-image.sh do; $PYTHON must have the Python SDK's dependencies.
checkout=$(realpath "$1") client=$2
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"
cache=/var/cache/calx-tests
export PYTHONPATH=$root/sdk/python/src
buyer() { if [ "$client" = java ]; then calx compute "$@"; else "${PYTHON:-python3}" -m calx.compute "$@"; fi; }

# Adds conda to stock:user, as stock:latest.
publish_conda() {
  micromamba create -qy --always-copy -p "$dir/layer/opt/conda" --relocate-prefix /opt/conda -c conda-forge python=3.12 pip conda
  sed -i '1s|^#!.*|#!/opt/conda/bin/python|' layer/opt/conda/bin/{pip*,conda}
  python3 -m pip download -q --no-deps -d layer/opt/wheels tqdm
  tar --owner=1000 --group=1000 -cf layer.tar -C layer opt/conda opt/wheels
  local url=http://$registry/v2/stock type=application/vnd.oci.image.manifest.v1+json layer
  curl -fsS -H "Accept: $type" "$url/manifests/user" >manifest.json
  layer="{$(repository=stock push_blob layer.tar)}"
  curl -fsS "$url/blobs/$(jq -r .config.digest manifest.json)" | jq --argjson layer "$layer" '.rootfs.diff_ids += [$layer.digest] |
    .config.Env = ["PATH=/opt/conda/bin:/usr/sbin:/usr/bin", "PIP_NO_INDEX=1", "PIP_FIND_LINKS=/opt/wheels"]' >config.json
  jq --argjson layer "$layer" --argjson config "{$(repository=stock push_blob config.json)}" \
    '.config += $config | .layers += [.layers[0] + $layer]' manifest.json |
    curl -fsS -X PUT -H "Content-Type: $type" --data-binary @- "$url/manifests/latest"
  rm -r layer layer.tar
}

start registry "$root/testing/compute/stock-image.sh" "${registry#*:}"
await curl -f "http://$registry/v2/stock/tags/list"
[ -e $cache/registry/docker/registry/v2/repositories/stock/_manifests/tags/latest ] || publish_conda

calx init venue --http "$port" --port $((port + 10)) >init.log
start venue "$root/calx" up venue
await curl -f "$CALX_URL/api/v2/public/grid.get_info"
open_account seller
seller_id=$CLIENT_ID seller_secret=$CLIENT_SECRET
open_account buyer
mirrored=us-docker.pkg.dev/sky-dev-465/skypilotk8s/skypilot=stock start_provider --cores 1 -- --outbound

# example FILE EXPECTED SED_SCRIPT: the script scales the task down.
example() {
  sed -E "$3" "$checkout/examples/$1" >task.yaml
  (cd "$checkout" && HOME=$dir/home buyer run "$dir/task.yaml" --yes) >run.log 2>&1
  grep -q "$2" run.log
  echo "$SECONDS s: $1 succeeded"
}
mkdir home
example managed_job.yaml '100%.*2/2' 's/240/2/'
example job_queue/job.yaml '^[0-9]* 2$' 's/accelerators: .*/cpus: 1/; s/1\.\.[0-9]+/1..2/'
example env_check.yaml 'TEST_VAR is set to test' 's/num_nodes: 2/num_nodes: 1/; s/grep 2/grep 1/'
example multi_hostname.yaml 'My hostname: .' 's/num_nodes: 2/num_nodes: 1/'
example managed_spot.yaml '100%.*2/2' 's/240/2/'
grep -q 'base .*/opt/conda' run.log
