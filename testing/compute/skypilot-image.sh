#!/bin/bash
# Packs an image layer on which SkyPilot can set itself up offline: this machine's shell tools and Python, uv, Ray and SkyPilot's libraries.
#
#   skypilot-image.sh VERSION LAYER.tar
#
# Needs uv, a Python package index, and: apt-get install python3 rsync procps patch
set -euo pipefail
version=$1 layer=$(realpath "$2")
dir=$(mktemp -d /var/tmp/calx-skypilot.XXXXXX)
trap 'rm -rf --one-file-system "$dir"' EXIT
cd "$dir"
mkdir -p usr/{bin,lib,lib64} etc root/.local/bin
mkdir -m 1777 tmp
ln -s usr/{bin,lib,lib64} .
python=$(realpath /usr/bin/python3)
mapfile -t programs < <(dpkg -L bash coreutils findutils grep gzip hostname patch procps rsync sed tar | grep -E '^(/usr)?/bin/.')
cp -L "${programs[@]}" /usr/bin/{sh,awk,which,setsid,flock} "$python" usr/bin
ln -s "${python##*/}" usr/bin/python3
cp -a "/usr/lib/${python##*/}" usr/lib
rm -rf usr/lib/python*/{config-*,test}
mapfile -t libraries < <({ ldd usr/bin/* usr/lib/python*/lib-dynload/* || true; } 2>/dev/null | grep -oP '\s\K/\S+' | sort -u)
cp -Ln --parents "${libraries[@]}" /lib/*/lib{stdc++.so.6,gcc_s.so.1,dl.so.2,rt.so.1,pthread.so.0,util.so.1} . 2>/dev/null
echo root:x:0:0::/root:/bin/bash >etc/passwd
echo root:x:0: >etc/group
cp "$(type -P uv)" root/.local/bin
runtime=root/skypilot-runtime
uv venv -q --relocatable -p "$python" $runtime
uv pip install -q -p $runtime "skypilot[remote]==$version" 'ray[default]==2.56.1' 'setuptools<70' 'click<8.3.0' pip
# SkyPilot brings its own wheel at each launch.
uv pip uninstall -q -p $runtime skypilot
rm -rf $runtime/lib/*/site-packages/ray/{jars,rllib}
tar --mode=go+rX -cf "$layer.part" .
mv "$layer.part" "$layer"
