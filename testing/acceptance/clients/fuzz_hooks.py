"""Gives most of schemathesis's requests names that exist, so that they reach the exchange."""

import zlib
from typing import Any

import schemathesis

REAL: dict[str, list[Any]] = {
    "instrument_name": ["H100-31DEC26", "H100-29JAN27"],
    "currency": ["USD", "H100"],
    "index_name": ["H100"],
    "model": ["H100"],
    "price": [2.41, 2.55, 9.99],
    "amount": [1, 7, 499],
}


def realistic(value: Any) -> Any:
    if isinstance(value, list):
        return [realistic(each) for each in value]
    if not isinstance(value, dict):
        return value
    draw = zlib.crc32(ascii(value).encode())
    return {
        name: REAL[name][draw % len(REAL[name])] if name in REAL and draw % 5 else realistic(each)
        for name, each in value.items()
    }


@schemathesis.hook
def map_body(context: Any, body: Any) -> Any:
    return realistic(body)
