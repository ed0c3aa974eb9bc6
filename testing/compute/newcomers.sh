#!/bin/bash
# A provider and a buyer, with no checkout and no JDK, do what the page of an unedited venue says. It prints how long the buyer needs from
# the invitation to a notebook's cell, once another customer's sweep has cached the image.
#
#   newcomers.sh [--docker] [--own-kernel] [--sweep JOBS] [--shots DIR]
#
# Needs what rig.sh and internet.sh do, Chromium, the built page and python3-venv; for the options, docker.io, and socat with Debian 13's runsc.
# shellcheck source=testing/compute/internet.sh
. "$(dirname "$0")/internet.sh"
export INIT_CWD=$PWD
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

start_internet
calx init venue --http "$port" --port $((port + 10)) >init.log
start venue "$root/calx" up venue

# The newcomers' view of this machine.
mkdir -p provider local/bin
install -d -o 60123 -g 60123 'buyer 100%'
{ cat /etc/passwd && echo "buyer:x:60123:60123::$dir/buyer 100%:/bin/sh"; } >passwd
start machine unshare --mount sh -c 'touch apart && exec sleep infinity'
machine=${daemons[0]}
await test -e apart
on_machine() { nsenter --mount --target "$machine" "$@"; }
for hidden in "$root" "${JAVA_HOME:-}" /usr/lib/jvm /opt /etc/docker; do
  ! on_machine test -d "$hidden" || on_machine mount -t tmpfs hidden "$hidden"
done
on_machine mount --bind "$dir/passwd" /etc/passwd
on_machine mount --bind "$dir/local" /usr/local
[[ " $* " != *' --own-kernel '* ]] || cp "$(type -P runsc)" local/bin
if [[ " $* " = *' --docker '* ]]; then
  cp "$(type -P docker)" local/bin
  on_machine mount --bind /dev/null "$(type -P podman)"
  export DOCKER_HOST=unix://$dir/docker.sock
  echo '{"bridge": "none", "iptables": false}' >daemon.json
  start docker nsenter --mount --target "$machine" dockerd --config-file "$dir/daemon.json" --data-root "$dir/docker" --host "$DOCKER_HOST"
  await docker version
fi

await curl -f "$CALX_URL/api/v2/public/grid.get_info"
links=()
for name in seller buyer; do
  account=$(calx operate account open --name $name --json --dir venue | jq .account)
  links+=("$CALX_URL/$(calx operate user invite --name $name@example.com --role admin --account "$account" --dir venue | grep -o '#[^ ]*')")
done
calx operate deposit --account "$account" --amount 100 --dir venue >/dev/null
open_account sweeper
node "$root/ui/e2e/newcomers.mjs" "$@" "$machine" "${links[@]}"
