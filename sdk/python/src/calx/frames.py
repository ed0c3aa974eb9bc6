"""Results as pandas data frames."""

import importlib
from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any


def frame(rows: Iterable[Mapping[str, Any]], *, floats: bool = False) -> Any:
    """A `pandas.DataFrame` with a column for each field. Timestamps become UTC times, unless they are out of range.

    Decimals stay exact unless `floats` is set, as charts and statistics need.
    """
    try:
        pandas = importlib.import_module("pandas")
    except ImportError as error:
        raise ImportError("calx.frame needs pandas: pip install 'calx-exchange[pandas]'") from error
    table = pandas.json_normalize([dict(row) for row in rows])
    for name, column in table.items():
        if name.endswith("timestamp"):
            table[name] = pandas.to_datetime(column, unit="ms", utc=True, errors="coerce")
        elif floats and any(isinstance(value, Decimal) for value in column):
            table[name] = column.astype(float)
    return table
