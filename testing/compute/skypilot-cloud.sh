#!/bin/bash
# SkyPilot from PyPI, with the wheel that an unedited venue serves, runs its minimal example on a real agent.
#
#   skypilot-cloud.sh CHECKOUT
#
# After the downloads it runs in a network namespace with only loopback, so the provider mirrors SkyPilot's default image with one that
# has the runtime's libraries. Needs what rig.sh and skypilot-image.sh do, and slirp4netns.
set -euo pipefail
version=0.14.3
example=$(realpath "$1/examples/minimal.yaml")
tools=/var/cache/calx-tests/skypilot-$version
if [ -z "${CALX_IS_OFFLINE:-}" ]; then
  [ -e $tools/bin/sky ] || { uv venv -q --clear -p python3 $tools && uv pip install -q -p $tools skypilot==$version 'websockets>=15'; }
  [ -e $tools.tar ] || "$(dirname "$0")/skypilot-image.sh" $version $tools.tar
  CALX_IS_OFFLINE=1 exec unshare --net "$0" "$@"
fi
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"
ip link set lo up

publish_runtime() {
  local layer type=application/vnd.oci.image
  printf 'version: 0.1\nstorage: {filesystem: {rootdirectory: %s}}\nhttp: {addr: "%s"}\n' "$dir/registry" "$registry" >registry.yaml
  start registry docker-registry serve registry.yaml
  await curl -f "http://$registry/v2/"
  layer=$(push_blob $tools.tar)
  jq --arg arch "$(dpkg --print-architecture)" '{architecture: $arch, os: "linux", rootfs: {type: "layers", diff_ids: [.digest]},
    config: {Env: ["PATH=/usr/bin", "UV_OFFLINE=1", "SKYPILOT_DISABLE_USAGE_COLLECTION=1", "RAY_USAGE_STATS_REPORT_URL=off",
      "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER=0"]}}' <<<"{$layer}" >config.json
  curl -fsS -X PUT -H "Content-Type: $type.manifest.v1+json" "http://$registry/v2/train/manifests/latest" -d "
    {\"schemaVersion\": 2, \"mediaType\": \"$type.manifest.v1+json\",
     \"config\": {\"mediaType\": \"$type.config.v1+json\", $(push_blob config.json)},
     \"layers\": [{\"mediaType\": \"$type.layer.v1.tar\", $layer}]}"
}

# No usage reports, catalogues, version checks or other clouds. To pip, PIP_NO_BUILD_ISOLATION=0 means no isolation.
buyer=(env -i "HOME=$dir/home" "PATH=$tools/bin:/usr/bin" LANG=C.UTF-8 SKYPILOT_DISABLE_USAGE_COLLECTION=1 PIP_NO_INDEX=1
  PIP_NO_BUILD_ISOLATION=0 "SKYPILOT_API_SERVER_LOCAL_PORT=$((port + 2))" SKYPILOT_SERVER_LONG_WORKERS=1 SKYPILOT_SERVER_SHORT_WORKERS=8
  AWS_EC2_METADATA_DISABLED=true)
mkdir -p home/.sky/catalogs/v8/common
echo '{allowed_clouds: [calx], provision: {ssh_timeout: 120}}' >home/.sky/config.yaml
echo "{\"cached_at\": $(date +%s)}" >home/.sky/version_cache.json
printf 'AcceleratorName,Clouds\nH100,[]\n' >home/.sky/catalogs/v8/common/accelerators.csv

publish_runtime
calx init venue --http "$port" --port $((port + 10)) >init.log
start venue "$root/calx" up venue
await curl -f "$CALX_URL/api/v2/public/grid.get_info"
open_account seller
seller_id=$CLIENT_ID seller_secret=$CLIENT_SECRET
open_account buyer
mirrored=us-docker.pkg.dev/sky-dev-465/skypilotk8s/skypilot=train start_provider --cores 1 -- --outbound

wheel=$(curl -fsS "$CALX_URL/download/SHA256SUMS" | grep -o 'calx_exchange.*whl')
uv pip install -q -p $tools --no-cache --no-deps --reinstall "$CALX_URL/download/$wheel"
printf '%s\n' "$CLIENT_ID" "$CLIENT_SECRET" | "${buyer[@]}" calx compute login --with-key "$CALX_URL"
"${buyer[@]}" python -m calx_skypilot enable

# prints PATTERN COMMAND...: the buyer's command succeeds and prints this.
prints() {
  "${buyer[@]}" "${@:2}" >run.log 2>&1
  grep -Eq "$1" run.log
  echo "$SECONDS s: ${*:2}"
}
refuses() { prints "$1" bash -c '! "$@"' refused: "${@:2}"; }
has_state() { holds private/grid.get_instances "map(.state) - [\"deleted\"] == $1"; }
# The server's workers can outlive a SIGTERM. The rig's stop reads the script's status.
stop_all() {
  local status=$?
  set +e
  kill -KILL -- "-$server"
  (exit $status)
  stop
}
start_server() {
  start job setsid "${buyer[@]}" sky api start --foreground
  server=${daemons[0]}
  trap stop_all EXIT
  await curl -f "http://127.0.0.1:$((port + 2))/api/health"
}

start_server
prints 'Calx.*enabled' sky check calx
refuses 'nobody offers H100' sky launch -y -c min --infra calx --gpus H100:1 "$example"

# The client and the server die as soon as the venue has the order.
start killed "${buyer[@]}" sky launch -y -c min --infra calx --disk-size 2 "$example"
await holds private/grid.get_instances 'length == 1'
kill -KILL -- "${daemons[0]}" "-$server"
start_server
prints 'hello, SkyPilot!' sky launch -y -c min --infra calx --disk-size 2 "$example"
grep -q SUCCEEDED run.log
holds private/grid.get_leases '.leases | map(.model) | sort == ["CPU", "disk"]'

mkdir project && echo 'a kept file' >project/note
prints SUCCEEDED sky exec min --workdir project 'cp note ~/note && test ! -e ~/.config/calx -a ! -e ~/.ssh/sky-cluster-key'
prints 'min .*UP' sky status --refresh min
prints 'done' sky stop -y min
has_state '["stopped"]'

# The buyer takes the only core, so nothing but its own hours can run the cluster.
prints lease_id calx compute rent --model CPU --gpus 1 --hours 2 --yes
own=$(grep -oP -m 1 '"lease_id": \K\d+' run.log)
prints 'Calx .* 0\.00 ' sky launch --dryrun -y --infra calx --disk-size 2 "$example"
prints 'Your own hours cover 1 x CPU' sky start -y min
prints 'a kept file' sky exec min 'cat ~/note'
holds "private/grid.get_lease?lease_id=$(api private/grid.get_instances | jq '.[0].lease_id')" '.held == 0 and .billed == 0'

prints 'done' sky down -y min
has_state '[]'
# A lease's past stays held until it is billed. A core costs 0.001 a second, and 2 GB less than 0.001 in this run.
await holds private/grid.get_leases "[.leases[] | select(.lease_id != $own) |
  .end_s <= now and .held <= (if .model == \"CPU\" then (.end_s - .start_s) * 0.001 else 0 end) + 0.001] | all"
echo "$SECONDS s: nothing is held for the future"
