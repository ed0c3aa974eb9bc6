"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

Bank = TypedDict("Bank", {"name": "str", "currency": "str", "up": "bool", "available": "Decimal"})
Entry = TypedDict("Entry", {"id": "int", "time_ms": "int", "currency": "str", "debit": "str", "credit": "str", "amount": "Decimal", "reference": "str"})
Line = TypedDict("Line", {"name": "str", "lender": "str", "currency": "str", "up": "bool", "limit": "Decimal", "drawn": "Decimal", "interest": "Decimal", "headroom": "Decimal"})
Liquidity = TypedDict("Liquidity", {"banks": "list[Bank]", "lines": "list[Line]", "needs": "list[Need]", "waiting": "list[Payout]", "transfers": "list[Transfer]", "problems": "list[str]"})
Need = TypedDict("Need", {"currency": "str", "shortfall": "Decimal", "uncovered": "Decimal"})
Payout = TypedDict("Payout", {"withdrawal_id": "int", "account_id": "int", "currency": "str", "amount": "Decimal", "state": "str", "refunded": NotRequired["str"]})
Transfer = TypedDict("Transfer", {"instruction_id": "str", "kind": "str", "route": "str", "amount": "Decimal", "state": "str", "time_ms": "int"})

