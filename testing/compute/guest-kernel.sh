#!/bin/sh
# Installs from Debian what tests of virtual machines need, and prints the folder for CALX_GUEST_ROOT. Needs root.
# The kernel and Docker are only unpacked there, so the machine boots as before and runs no Docker.
set -eu
PATH=$PATH:/usr/sbin
folder=/var/cache/calx-guest
if [ ! -e $folder/ready ]; then
  apt-get update
  packages='qemu-system-x86 bubblewrap busybox-static curl e2fsprogs ibverbs-providers ibverbs-utils iproute2 iptables jq kmod
    openssh-client openssh-server podman slirp4netns socat systemd xz-utils'
  command -v runc || packages="$packages runc"
  # shellcheck disable=SC2086
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $packages
  [ -x /usr/lib/qemu/virtiofsd ] || apt-get install -y virtiofsd
  mkdir -p $folder
  cd $folder
  kernel=$(apt-cache depends linux-image-amd64 | awk '/Depends: linux-image/ { print $2 }')
  apt-get download "$kernel" docker.io containerd docker-registry
  for package in *.deb; do dpkg -x "$package" . && rm "$package"; done
  [ -e lib ] || ln -s usr/lib lib
  rm -r lib/modules/*/kernel/sound lib/modules/*/kernel/drivers/gpu lib/modules/*/kernel/drivers/media
  # An emulated processor would take seconds to unpack the kernel at each boot.
  image=boot/vmlinuz-${kernel#linux-image-}
  start=$(LC_ALL=C grep -aboP '\xfd7zXZ\x00' "$image" | head -n 1 | cut -d: -f1)
  [ -z "$start" ] || { tail -c +$((start + 1)) "$image" | xz -d --single-stream >unpacked && mv unpacked "$image"; }
  depmod -b . "${kernel#linux-image-}"
  touch ready
fi >&2
echo $folder
