#!/bin/sh
# Runs the venue in $CALX_VENUE. At the first start it creates one, with the arguments for calx init.
set -eu

if [ ! -f "$CALX_VENUE/venue.conf" ]; then
  calx init "$CALX_VENUE" "$@"
  printf '\n# Settings of the container; they override those above.\ninclude required("container.conf")\n' >>"$CALX_VENUE/venue.conf"
fi
printf '%s\n' "${CALX_SETTINGS:-}" >"$CALX_VENUE/container.conf"
exec calx up "$CALX_VENUE"
