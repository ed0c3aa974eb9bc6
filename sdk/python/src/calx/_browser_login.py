"""A login that its user confirms on the venue's page, in the steps of RFC 8628."""

import contextlib
import os
import queue
import sys
import threading
import time
import webbrowser
from typing import Any
from urllib.parse import quote

from calx.api import identity
from calx.client import Client
from calx.errors import ApiError, CalxError
from calx.renting import is_unknown_method


def obtain_key(client: Client, venue: str) -> dict[str, Any] | None:
    """Shows a link, and waits for the key to store. None if the venue is older, or has no identity service."""
    try:
        started = client.send(identity.start_login())
    except ApiError as error:
        if is_unknown_method(error):
            return None
        raise
    code = quote(started["user_code"])
    link = f"{venue}/#login/{code}"
    print(f"Confirm the code {code} in a browser, on any device:\n  {link}", file=sys.stderr, flush=True)
    piped: queue.Queue[dict[str, Any]] = queue.Queue()
    if not sys.stdin.isatty():
        threading.Thread(target=_read_piped, args=(piped,), daemon=True).start()
    elif sys.platform != "linux" or {"DISPLAY", "WAYLAND_DISPLAY"} & os.environ.keys():
        threading.Thread(target=webbrowser.open, args=(link,), daemon=True).start()
    end_s = time.monotonic() + started["expires_in"]
    while time.monotonic() < end_s:
        with contextlib.suppress(queue.Empty):
            return piped.get(timeout=max(1, started["interval"]))
        try:
            outcome = client.send(identity.poll_login(device_code=started["device_code"]))
        except CalxError:
            continue  # The venue may be back before the code expires.
        if "client_id" in outcome and "client_secret" in outcome:
            return {"client_id": outcome["client_id"], "client_secret": outcome["client_secret"]}
        if outcome["state"] == "access_denied":
            raise CalxError("not logged in: it was denied in the browser")
        if outcome["state"] != "authorization_pending":
            break
    raise CalxError("not logged in: the code has expired; run the command again")


def _read_piped(piped: queue.Queue[dict[str, Any]]) -> None:
    """Takes a key that a script gives on standard input. A buffered read would hold a lock while Python exits."""
    with contextlib.suppress(OSError), open(0, "rb", buffering=0, closefd=False) as lines:
        key = {name: lines.readline().decode(errors="replace").strip() for name in ("client_id", "client_secret")}
        if all(key.values()):
            piped.put(key)
