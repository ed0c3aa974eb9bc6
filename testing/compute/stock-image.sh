#!/bin/bash
# Builds an image like the stock ones of PyTorch and others, once: Debian, root, conda in /root/miniconda3, and no sshd.
#
#   stock-image.sh            # builds stock:1, and stock:user, whose USER is app, into /var/cache/calx-tests/registry
#   stock-image.sh PORT       # the same, then serves them as 127.0.0.1:PORT/stock:1 until it is stopped
#
# Needs root, micromamba, and: apt-get install debootstrap docker-registry jq curl
set -euo pipefail
PATH=$PATH:/usr/sbin
storage=/var/cache/calx-tests/registry
registry=127.0.0.1:${1:-$((30000 + RANDOM % 2000))}
mkdir -p $storage
export REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY=$storage REGISTRY_HTTP_ADDR=$registry
config=/var/cache/calx-tests/registry.yaml
[ -e $config ] || printf 'version: 0.1\nlog: {level: warn, accesslog: {disabled: true}}\nstorage: {filesystem: {}}\n' >$config

build_root() {
  debootstrap --variant=minbase --include=sudo,ca-certificates,rsync,curl bookworm root >debootstrap.log ||
    { tail debootstrap.log >&2 && return 1; }
  rm -rf root/var/cache/apt/archives/*.deb root/usr/share/{doc,locale,man}/* root/dev/*
  # A package mirror of this machine may have its own authority.
  cp /etc/ssl/certs/ca-certificates.crt root/etc/ssl/certs/
  micromamba create -qy --always-copy -p "$PWD/root/root/miniconda3" --relocate-prefix /root/miniconda3 -c conda-forge python=3.12 pip
  cp "$(type -P micromamba)" root/root/miniconda3/bin/
  # pip's own script names the folder in which it was installed.
  sed -i '1s|^#!.*|#!/root/miniconda3/bin/python|' root/root/miniconda3/bin/pip*
  rm -rf root/root/miniconda3/{include,share/man}
  chroot root useradd -m -u 1000 -s /bin/bash app
  echo 'app ALL=(ALL) NOPASSWD:ALL' >root/etc/sudoers.d/app
  mkdir root/app root/workspace
}

push_blob() {
  local digest location
  digest=sha256:$(openssl dgst -sha256 -r "$1" | cut -c1-64)
  location=$(curl -fsS -X POST -o /dev/null -w '%header{location}' "http://$registry/v2/stock/blobs/uploads/")
  curl -fsS -T "$1" "$location&digest=$digest"
  echo "{\"digest\": \"$digest\", \"size\": $(stat -c %s "$1")}"
}

# push_image TAG USER LAYER
push_image() {
  jq -n --arg arch "$(dpkg --print-architecture)" --arg user "$2" --argjson layer "$3" '{architecture: $arch, os: "linux",
    config: {User: $user, WorkingDir: "/workspace", Cmd: ["/bin/bash"], Env: ["STOCK_VERSION=1", "PIP_CERT=/etc/ssl/certs/ca-certificates.crt",
      "PATH=/root/miniconda3/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]},
    rootfs: {type: "layers", diff_ids: [$layer.digest]}}' >config.json
  jq -n --argjson config "$(push_blob config.json)" --argjson layer "$3" '{schemaVersion: 2,
    mediaType: "application/vnd.oci.image.manifest.v1+json", config: ($config + {mediaType: "application/vnd.oci.image.config.v1+json"}),
    layers: [$layer + {mediaType: "application/vnd.oci.image.layer.v1.tar"}]}' |
    curl -fsS -X PUT -H 'Content-Type: application/vnd.oci.image.manifest.v1+json' --data-binary @- "http://$registry/v2/stock/manifests/$1"
}

if [ ! -e $storage/docker/registry/v2/repositories/stock/_manifests/tags/1 ]; then
  (
    dir=$(mktemp -d /var/tmp/calx-stock.XXXXXX)
    docker-registry serve $config &
    trap 'kill $! && rm -rf --one-file-system "$dir"' EXIT
    cd "$dir"
    build_root
    tar --numeric-owner -cf layer.tar -C root .
    layer=$(push_blob layer.tar)
    push_image user app "$layer"
    push_image 1 '' "$layer"
  )
fi
[ $# = 0 ] || exec docker-registry serve $config
