"""Reads lines of a module in hexadecimal digits and two fixings, and appends to each what wasmtime returns."""

import importlib
import struct
import sys

wasmtime = importlib.import_module("wasmtime")
PARAMETERS, FIXINGS, SECOND = 63488, 63552, 64352
ENGINE = wasmtime.Engine()


def result(code: bytes, first: int, second: int) -> str:
    try:
        module = wasmtime.Module(ENGINE, code)
    except wasmtime.WasmtimeError:
        return "invalid"
    store = wasmtime.Store(ENGINE)
    exports = wasmtime.Instance(store, module, []).exports(store)
    exports["mem"].write(store, struct.pack("<qq", first, second), FIXINGS)
    try:
        return str(exports["payoff"](store, FIXINGS, 2, SECOND, 0, PARAMETERS))
    except wasmtime.Trap:
        return "trap"


for line in sys.stdin:
    digits, one, other = line.split()
    print(line.strip(), result(bytes.fromhex(digits), int(one), int(other)))
