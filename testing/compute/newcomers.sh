#!/bin/bash
# A provider and a buyer, each with an empty home and no checkout, type what the page of an unedited venue says.
#
#   newcomers.sh [SHOTDIR]
#
# Needs what rig.sh does, Chromium, the built page and a Python package index.
shots=${1:+$(realpath "$1")}
# shellcheck source=testing/compute/rig.sh
. "$(dirname "$0")/rig.sh"

calx init venue --http "$port" --port $((port + 10)) >init.log
start venue "$root/calx" up venue
# shellcheck disable=SC2119 # the image needs no conda environment
publish_image
printf '[[registry]]\nlocation = "%s"\ninsecure = true\n' "$registry" >registries.conf
export CONTAINERS_REGISTRIES_CONF=$dir/registries.conf
await curl -f "$CALX_URL/api/v2/public/grid.get_info"
open_account seller
seller=$CLIENT_ID:$CLIENT_SECRET
open_account buyer
link=$(calx operate user invite --name buyer@example.com --role admin --account "$account" --dir venue | grep -o '#[^ ]*')
env -u CLIENT_ID -u CLIENT_SECRET -u CALX_URL -u JAVA_HOME -u XDG_CONFIG_HOME -u PYTHONPATH \
  node "$root/ui/e2e/newcomers.mjs" "$CALX_URL/$link" "$seller" "$registry/train:1" ${shots:+"$shots"}
