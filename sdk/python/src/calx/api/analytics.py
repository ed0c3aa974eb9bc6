"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

AnalyticsPrice = TypedDict("AnalyticsPrice", {"date": "str", "price": "Decimal"})
BarometerReading = TypedDict("BarometerReading", {"date": "str", "measure": "str", "scope": "str", "value": NotRequired["Decimal"], "status": "str", "simulated": "bool", "note": "str"})
Horizon = TypedDict("Horizon", {"steps": "int", "price": "Decimal", "low": NotRequired["Decimal"], "high": NotRequired["Decimal"], "uses_factors": "bool", "scored": "int", "error": NotRequired["Decimal"], "last_value_error": NotRequired["Decimal"], "factors_error": NotRequired["Decimal"], "coverage": NotRequired["Decimal"]})
IndexFile = TypedDict("IndexFile", {"file_name": "str", "content": "str"})
IndexInfo = TypedDict("IndexInfo", {"product": "str", "benchmark": "str", "product_class": "str", "currency": "str", "unit": "str", "model": NotRequired["str"], "region": NotRequired["str"], "method_page": "str", "fixings": "int", "last": NotRequired["LastFixing"]})
LastFixing = TypedDict("LastFixing", {"date": "str", "price": "Decimal", "contributors": "int", "status": "str"})
Outlook = TypedDict("Outlook", {"product": "str", "currency": "str", "products": "list[str]", "fixings": "list[AnalyticsPrice]", "curve": "list[AnalyticsPrice]", "factors": "list[str]", "horizons": "list[Horizon]"})

def get_barometer() -> Request[list[BarometerReading]]: "Lists measures of supply, demand and volatility; none until the index has inputs."; return Request("public/analytics.get_barometer", locals())
def get_outlook(*, product: str | None = None) -> Request[Outlook]: "Returns an index, its forward curve and its forecasts."; return Request("public/analytics.get_outlook", locals())
def get_indices() -> Request[list[IndexInfo]]: "Lists the indices with their latest fixings."; return Request("public/analytics.get_indices", locals())
def get_index_file(*, product: str) -> Request[IndexFile]: "Downloads an index's history."; return Request("public/analytics.get_index_file", locals())
