#!/bin/sh
# Runs the venue in $CALX_VENUE. At the first start it creates one, with the arguments for calx init,
# or unpacks the tar file $CALX_SEED, which holds one machine's folder of a cluster.
set -eu

if [ ! -f "$CALX_VENUE/venue.conf" ]; then
  if [ -n "${CALX_SEED:-}" ]; then
    # Unpacked beside its place, so that a start that is cut short leaves no half of a venue.
    rm -rf "$CALX_VENUE.part"
    mkdir -m 700 "$CALX_VENUE.part"
    tar -xf "$CALX_SEED" -C "$CALX_VENUE.part"
    mv -T "$CALX_VENUE.part" "$CALX_VENUE"
  else
    calx init "$CALX_VENUE" "$@"
  fi
  printf '\n# Settings of the container; they override those above.\ninclude required("container.conf")\n' >>"$CALX_VENUE/venue.conf"
fi
printf '%s\n' "${CALX_SETTINGS:-}" >"$CALX_VENUE/container.conf"
exec calx up "$CALX_VENUE"
