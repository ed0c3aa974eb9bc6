# pyright: reportMissingImports=false
"""The venue's offers for `sky gpus list`."""

import math
import re

from sky.catalog.common import InstanceTypeInfo

from calx.api import grid
from calx.errors import CalxError
from calx_skypilot import _market

_NAMES = {"A100": "A100-80GB", "A100PCIE": "A100-80GB", "A100SXM40": "A100", "A100PCIE40": "A100"}


def offers() -> list[grid.Offer]:
    """None without a login or a venue, so that the lists of other clouds still work."""
    try:
        with _market.connect() as client:
            return client.send(grid.get_prices())
    except CalxError:
        return []


def list_accelerators(
    gpus_only: bool,
    name_filter: str | None,
    region_filter: str | None,
    quantity_filter: int | None,
    case_sensitive: bool = True,
    all_regions: bool = False,
    require_price: bool = True,
) -> dict[str, list[InstanceTypeInfo]]:
    """A row for each offer, for one GPU unless a quantity is asked."""
    rows: dict[str, list[InstanceTypeInfo]] = {}
    units = quantity_filter or 1
    for offer in offers():
        name = _NAMES.get(offer["model"], offer["model"])
        is_named = re.search(name_filter or "", name, 0 if case_sensitive else re.IGNORECASE)
        is_near = not region_filter or region_filter.upper() == offer["region"]
        if name != _market.CPU and is_named and is_near and offer["capacity"] >= units:
            row = InstanceTypeInfo(
                cloud="Calx",
                instance_type=str(_market.Shape(name, units)),
                accelerator_name=name,
                accelerator_count=units,
                cpu_count=units * float(offer.get("cpus", math.nan)),
                device_memory=math.nan,
                memory=units * float(offer.get("memory_gib", math.nan)),
                price=units * float(offer["price"]),
                spot_price=units * float(offer.get("spot_price", math.nan)),
                region=offer["region"],
            )
            rows.setdefault(name, []).append(row)
    return rows
