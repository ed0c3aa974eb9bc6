# shellcheck shell=bash
# A venue of `calx up` with a buyer and a seller, and a registry, all on loopback, for train.sh and bench.sh.
# Needs root, and: apt-get install podman runc docker-registry openssh-server busybox-static jq curl time
set -euo pipefail
PATH=$PATH:/usr/sbin
for program in ${programs:-podman runc docker-registry busybox jq curl time}; do
  type -P $program >/dev/null || { echo "$program is missing; install the packages that testing/compute/rig.sh names" >&2 && exit 5; }
done
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
export CALX_BUILD=never
dir=$(mktemp -d /tmp/calx-rig.XXXXXX)
port=${CALX_RIG_PORT:-$((10000 + RANDOM % 200 * 100))}
registry=127.0.0.1:$((port + 1))
export CALX_URL=http://127.0.0.1:$port
daemons=()
chmod 755 "$dir"
cd "$dir"

stop() {
  status=$?
  set +e
  [ $status = 0 ] || tail -n 15 "$dir"/{venue,join,agent*,server*,run,job,await}.log >&2
  for pid in "${daemons[@]}"; do kill "$pid" && wait "$pid"; done 2>/dev/null
  cd / && rm -rf --one-file-system "$dir"
  exit $status
}
trap stop EXIT
trap 'exit 1' INT TERM HUP

calx() { "$root/calx" "$@"; }

# start NAME COMMAND...: a daemon, which is stopped before those that were started earlier.
start() {
  "${@:2}" >"$dir/$1.log" 2>&1 </dev/null &
  daemons=($! "${daemons[@]}")
}

await() {
  local end=$((SECONDS + 900))
  until "$@" >"$dir/await.log" 2>&1; do
    [ $SECONDS -lt $end ] || { echo "timed out waiting for: $*" >&2 && exit 1; }
    sleep 0.3
  done
}

# api METHOD?QUERY: the result, with the key in CLIENT_ID and CLIENT_SECRET.
api() { curl -fsS -u "$CLIENT_ID:$CLIENT_SECRET" "$CALX_URL/api/v2/$1" | jq -e .result; }
holds() { api "$1" | jq -e "$2"; }
as_seller() { CLIENT_ID=$seller_id CLIENT_SECRET=$seller_secret "$@"; }

open_account() {
  account=$(calx operate account open --name "$1" --json --dir venue | jq .account)
  calx operate deposit --account "$account" --amount 1000 --dir venue >/dev/null
  read -r CLIENT_ID CLIENT_SECRET < <(calx operate key create --account "$account" --scopes read,trade,provider --json --dir venue |
    jq -r '.client_id + " " + .client_secret')
  export CLIENT_ID CLIENT_SECRET
  await api private/grid.get_spending
}

# Another customer, to take the machines. Hours that the buyer rented would run the buyer's workloads.
open_rival() {
  local CLIENT_ID CLIENT_SECRET account
  open_account rival
  rival_id=$CLIENT_ID rival_secret=$CLIENT_SECRET
}
as_rival() { CLIENT_ID=$rival_id CLIENT_SECRET=$rival_secret "$@"; }

start_venue() {
  calx init venue --with compute --hours always --http "$port" --port $((port + 10)) >init.log
  [ -n "${is_unedited:-}" ] || sed -i 's/dispute-window = 6h/dispute-window = 0s, payment-interval = 1s/' venue/venue.conf
  start venue "$root/calx" up venue
  await curl -f "$CALX_URL/api/v2/public/grid.get_info"
  open_account seller
  seller_id=$CLIENT_ID seller_secret=$CLIENT_SECRET
  open_account buyer
  ssh-keygen -q -t ed25519 -N '' -f key
}

# start_provider JOIN_OPTION... -- RUN_OPTION...
start_provider() {
  local options=()
  while [ "$1" != -- ]; do options+=("$1") && shift; done
  printf '[[registry]]\nlocation = "%s"\ninsecure = true\n' "$registry" >registries.conf
  # $mirrored is IMAGE=REPOSITORY: the provider fetches that image from this repository of the local registry.
  [ -z "${mirrored:-}" ] ||
    printf '[[registry]]\nprefix = "%s"\nlocation = "%s"\ninsecure = true\n' "${mirrored%=*}" "$registry/${mirrored#*=}" >>registries.conf
  export CONTAINERS_REGISTRIES_CONF=$dir/registries.conf APPTAINER_NO_HTTPS=1
  calx provider join --dir agent --url "$CALX_URL" --price 3.60 "${options[@]}" \
    --token "$(as_seller api private/grid.create_join_token | jq -r .token)" >join.log 2>&1
  start agent "$root/calx" provider run --dir agent --vacate "${@:2}"
  await holds public/grid.get_prices '.[0].available > 0'
}

push_blob() {
  local digest location
  digest=sha256:$(openssl dgst -sha256 -r "$1" | cut -c1-64)
  location=$(curl -fsS -X POST -o /dev/null -w '%header{location}' "http://$registry/v2/${repository:-train}/blobs/uploads/")
  curl -fsS -T "$1" "$location&digest=$digest"
  echo "\"digest\": \"$digest\", \"size\": $(stat -c %s "$1")"
}

# publish_image [PREFIX]: $registry/train:1, of BusyBox, this machine's sshd with its libraries, and a conda environment.
publish_image() {
  type -P sshd >/dev/null || { echo "sshd is missing; install the packages that testing/compute/rig.sh names" >&2 && exit 5; }
  printf 'version: 0.1\nstorage: {filesystem: {rootdirectory: %s}}\nhttp: {addr: "%s"}\n' "${registry_folder:-$dir/registry}" "$registry" >registry.yaml
  start registry docker-registry serve registry.yaml
  await curl -f "http://$registry/v2/"
  ! curl -fs "http://$registry/v2/train/tags/list" | grep -q '"1"' || return 0
  mkdir -p image/{bin,etc,tmp}
  cp /bin/busybox image/bin
  for program in $(busybox --list | grep -vx busybox); do ln -s busybox "image/bin/$program"; done
  for file in /usr/sbin/sshd $(ldd /usr/sbin/sshd | grep -o '/[^ ]*') /lib/*/lib{m.so.6,dl.so.2,rt.so.1,pthread.so.0,util.so.1}; do
    cp -L --parents "$file" image
  done
  echo root:x:0:0::/root:/bin/sh >image/etc/passwd
  echo root:x:0: >image/etc/group
  local pack=(tar --sort=name --mtime=@0 --mode=go+rX -f layer.tar)
  "${pack[@]}" -c -C image .
  [ $# = 0 ] || "${pack[@]}" -r --exclude={"${1#/}"/{include,share,conda-meta},'*.a',test,tests} -C / "${1#/}"
  local layer
  layer=$(push_blob layer.tar)
  cat >config.json <<END
{"architecture": "$(dpkg --print-architecture)", "os": "linux", "config": {"Env": ["PATH=${1:+$1/bin:}/bin"]},
 "rootfs": {"type": "layers", "diff_ids": [$(jq .digest <<<"{$layer}")]}}
END
  curl -fsS -X PUT -H 'Content-Type: application/vnd.oci.image.manifest.v1+json' "http://$registry/v2/train/manifests/1" -d "
    {\"schemaVersion\": 2, \"mediaType\": \"application/vnd.oci.image.manifest.v1+json\",
     \"config\": {\"mediaType\": \"application/vnd.oci.image.config.v1+json\", $(push_blob config.json)},
     \"layers\": [{\"mediaType\": \"application/vnd.oci.image.layer.v1.tar\", $layer}]}"
  rm layer.tar
}
