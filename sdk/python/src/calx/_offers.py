"""`calx offer list`, with the columns of the Java program."""

from typing import Any

from calx import _output
from calx.api import grid
from calx.client import Client

_FIELDS = {
    "MODEL": "model",
    "GRADE": "grade",
    "REGION": "region",
    "FREE": "available",
    "PRICE": "price",
    "SPOT": "spot_price",
    "GUARANTEED": "guaranteed_price",
    "GREEN": "green_price",
    "CARBON": "carbon",
    "PROVIDER": "provider",
    "CORES": "cpus",
    "MEMORY": "memory_gib",
    "DISK": "disk_gib",
    "INTERNET": "has_network",
    "OWN KERNEL": "has_own_kernel",
    "ARCHITECTURE": "gpu_architecture",
    "DRIVER": "driver",
    "CUDA": "cuda",
    "PROCESSOR": "processor",
    "INTERCONNECT": "interconnect",
}


def describe(client: Client, model: str | None) -> str:
    """A table of the offers, its units, and what each provider supports."""
    offers = client.send(grid.get_prices(model=model))
    if not offers:
        return "Nothing is offered."
    lines = [
        _output.table(",".join(_FIELDS), [_row(dict(offer)) for offer in offers]),
        f"Prices in {client.send(grid.get_info())['currency']} per GPU-hour, or per core-hour for CPU.",
        "Carbon in g/kWh. Cores, and memory and disk in GiB, come with each GPU or core.",
        "Only a rate in INTERCONNECT was measured.",
    ]
    providers = {offer["provider"] for offer in offers}
    for cluster in client.send(grid.get_features()):
        if cluster["features"] and cluster["provider"] in providers:
            lines.append(_output.text(f"{cluster['provider']} supports: {', '.join(cluster['features'])}"))
    return "\n".join(lines)


def _row(offer: dict[str, Any]) -> list[str]:
    offer["grade"] = offer["grade"].upper()
    if offer["simulated"]:
        offer["provider"] += " (simulated)"
    if offer.get("cuda_check") == "unknown":
        offer["cuda"] = f"{offer.get('cuda', '-')} (untested)"
    return [_output.text(offer.get(field)) for field in _FIELDS.values()]
