"""The command `calx storage`."""

import argparse
from collections.abc import Callable
from decimal import Decimal

from calx.api import grid
from calx.client import Client
from calx.errors import CalxError
from calx.renting import allow

# An allowance of this many months at the cap covers any rate of VAT.
_ALLOWED_MONTHS = 2


def call(client: Client, options: argparse.Namespace, confirm: Callable[[str], bool]) -> grid.StorageView:
    """Runs the command, and returns what the account stores."""
    storage = client.send(grid.get_storage())
    if options.max_gb is not None:
        storage = _set_limit(client, options.max_gb, storage.get("price"), confirm)
    deletes_uploads = options.delete_uploads
    while deletes_uploads:
        before, storage = storage, client.send(grid.delete_uploads())
        deletes_uploads = storage["upload_bytes"] < before["upload_bytes"]
    return storage


def _set_limit(client: Client, max_gb: int, price: Decimal | None, confirm: Callable[[str], bool]) -> grid.StorageView:
    month = (price or Decimal(0)) * max(max_gb, 0)
    if max_gb > 0:
        if price is None:
            raise CalxError("this venue sells no storage")
        each = f"{price} {client.send(grid.get_info())['currency']} a month with the venue's VAT"
        confirm(f"Each GB above the free quota costs {each}, and {max_gb} GB cost {month}")
    allow(client, month * _ALLOWED_MONTHS)
    storage = client.send(grid.set_storage_limit(max_gb=max_gb, price=price))
    allow(client, Decimal(0))
    return storage
