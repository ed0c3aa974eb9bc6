#!/bin/sh
# Installs the command calx from a venue, in that venue's version. Run it again to upgrade.
#
#   curl -fsSL URL/download/install.sh | sh -s URL               a buyer's client, below ~/.local
#   curl -fsSL URL/download/install.sh | sudo sh -s URL agent    a provider's agent with its Java runtime, below /usr/local
#
# CALX_PREFIX chooses another folder. Nothing runs before the last line, so a download that is cut short does nothing.
set -eu

say() { printf 'calx: %s\n' "$1" >&2; }
die() { say "$1" && exit 1; }
has() { command -v "$1" >/dev/null 2>&1; }
sha256() { if has sha256sum; then sha256sum; else shasum -a 256; fi | cut -d ' ' -f 1; }

# The name of the venue's file that matches a pattern.
offered() { sed -n "s/^[0-9a-f]*  \($1\)\$/\1/p" "$work/SHA256SUMS"; }

# Downloads a file, goes on where a connection was cut, and compares the checksum.
fetch() {
  say "downloading $1"
  : >"$work/$1"
  bytes=0
  until curl -fsSL --retry 10 -C - -o "$work/$1" "$url/download/$1"; do
    [ "$(wc -c <"$work/$1")" -gt "$bytes" ] || die "cannot download $url/download/$1"
    bytes=$(wc -c <"$work/$1")
  done
  grep -qxF "$(sha256 <"$work/$1")  $1" "$work/SHA256SUMS" \
    || die "$1 does not match its checksum, so nothing was installed; the venue may be upgrading, so try again later"
}

is_on_path() { case :$PATH: in *:"$bin":*) ;; *) return 1 ;; esac }

with_uv() { has uv && UV_TOOL_BIN_DIR=$bin uv tool install --quiet --force --reinstall --python '>=3.10' "$work/$wheel"; }

# pip would keep another build of the same version.
with_pipx() { has pipx && PIP_FORCE_REINSTALL=1 PIPX_BIN_DIR=$bin pipx install --force "$work/$wheel"; }

with_venv() {
  for python in python3 python3.14 python3.13 python3.12 python3.11 python3.10; do
    "$python" -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 10))' 2>/dev/null \
      && "$python" -m venv "$home/python" \
      && "$home/python/bin/python" -m pip install --quiet --disable-pip-version-check --force-reinstall "$work/$wheel" \
      && ln -sf "$home/python/bin/calx" "$home/python/bin/calx-compute" "$bin/" \
      && return
  done
  return 1
}

install_client() {
  wheel=$(offered 'calx_exchange-[0-9a-z.]*-py3-none-any\.whl')
  fetch "$wheel"
  if with_uv || with_pipx || with_venv; then
    :
  elif [ "$(uname -s)" = Linux ]; then
    say "this machine has no working uv, pipx or Python 3.10 with venv, so it gets the Java program"
    install_program
  else
    die "this needs a working uv, pipx or Python 3.10; install one, as with brew install uv, and run this again"
  fi
  settings=${XDG_CONFIG_HOME:-$HOME/.config}/calx
  (umask 077 && mkdir -p "$settings" && printf '%s\n' "$url" >"$settings/installed-from")
}

# The venue's runtime if it runs here, or else this machine's Java.
add_runtime() {
  platform=linux-$(uname -m | sed 's/x86_64/x64/')
  if [ -n "$(offered "runtime-$platform\.tar")" ]; then
    fetch "runtime-$platform.tar"
    tar -xf "$work/runtime-$platform.tar" -C "$1"
    ! "$1/runtime/bin/java" -version 2>"$work/java.log" || return 0
    say "the venue's Java runtime does not run here: $(head -n 2 "$work/java.log")"
    rm -rf "$1/runtime"
  fi
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  "$java" -version 2>&1 | grep -q 'version "25' \
    || die "the venue has no Java runtime for this machine; install Java 25, or ask the operator to add runtimes/$platform"
  java=$(readlink -f "$(command -v "$java")")
  ln -s "${java%/bin/java}" "$1/runtime"
}

# Each build has a folder of its own, so that a running agent keeps its files.
install_program() {
  build=$home/build-$(sha256 <"$work/SHA256SUMS" | cut -c 1-12)
  if [ ! -d "$build" ]; then
    archive=$(offered 'calx-[0-9a-z.]*\.tar')
    mkdir "$work/build"
    add_runtime "$work/build"
    fetch "$archive"
    tar -xf "$work/$archive" -C "$work/build"
    mv "$work/build" "$build"
  fi
  ln -sf "$build/bin/calx" "$bin/calx"
  for old in "$home"/build-*; do
    [ "$old" = "$build" ] || grep -qsF "${old##*/}/" /proc/[0-9]*/cmdline || rm -rf "$old"
  done
}

install_agent() {
  [ "$(uname -s)" = Linux ] || die "a provider's agent needs Linux"
  if [ -z "${CALX_PREFIX:-}" ]; then
    [ ! -e /opt/calx/bin/calx ] || die "the package in /opt/calx has the agent already; use or upgrade that, or set CALX_PREFIX"
    # Red Hat's sudo does not look in /usr/local/bin.
    is_on_path || bin=/usr/bin
  fi
  install_program
  if [ -z "${CALX_PREFIX:-}" ] && [ -d /run/systemd/system ]; then
    mkdir -p "$prefix/lib/systemd/system"
    sed "s|/opt/calx/calx|$bin/calx|" "$build/launcher/calx-provider.service" >"$prefix/lib/systemd/system/calx-provider.service"
    systemctl daemon-reload
    systemctl try-restart calx-provider
  fi
}

main() {
  case $#:${1:-}:${2:-} in
    1:http://* | 1:https://*) prefix=${CALX_PREFIX:-$HOME/.local} ;;
    2:http://*:agent | 2:https://*:agent) prefix=${CALX_PREFIX:-/usr/local} ;;
    *) die "usage: install.sh URL [agent], with the venue's address as in your browser" ;;
  esac
  case $prefix in /*) ;; *) prefix=$PWD/$prefix ;; esac
  url=${1%/} bin=$prefix/bin home=$prefix/lib/calx
  umask 022
  { mkdir -p "$bin" "$home" && work=$(mktemp -d "$home/download.XXXXXX"); } || die "cannot write to $prefix; use sudo, or set CALX_PREFIX"
  trap 'rm -rf "$work"' EXIT
  trap 'exit 1' INT TERM HUP
  curl -fsSL -o "$work/SHA256SUMS" "$url/download/SHA256SUMS" || die "$url offers no downloads; check the address"
  if [ $# = 2 ]; then install_agent; else install_client; fi
  version=$("$bin/calx" --version)
  say "installed $version as $bin/calx"
  is_on_path || say "for new terminals, add this to your shell's profile: export PATH=\"$bin:\$PATH\""
}

main "$@" </dev/null
