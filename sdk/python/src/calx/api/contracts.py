"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

Change = TypedDict("Change", {"proposal_id": "int", "command": "str", "approvals": "int", "quorum": "int", "executable_from": "int | None", "expires": "int"})
Chart = TypedDict("Chart", {"forward": "Decimal", "points": "list[Point]"})
Code = TypedDict("Code", {"base64": "str"})
GovernanceReport = TypedDict("GovernanceReport", {"rules": "Rules | None", "changes": "list[Change]"})
Payoff = TypedDict("Payoff", {"instrument_name": "str", "index": "str", "second_index": "str | None", "currency": "str", "first_day": "str", "last_day": "str", "cap": "Decimal", "fallback": "Decimal", "fuel": "int", "parameters": "list[Decimal]", "module": "str"})
Point = TypedDict("Point", {"price": "Decimal", "payout": "Decimal"})
Rules = TypedDict("Rules", {"quorum": "int", "time_lock_ms": "int", "max_step": "Decimal", "max_fee": "Decimal", "max_cap": "Decimal"})

def get_payoffs() -> Request[list[Payoff]]: "Lists the programmable payoffs that have not expired."; return Request("public/contracts.get_payoffs", locals())
def get_chart(*, instrument_name: str) -> Request[Chart]: "Returns what a payoff pays at each level of its index."; return Request("public/contracts.get_chart", locals())
def get_module(*, module: str) -> Request[Code]: "Returns the code of a listed or proposed payoff."; return Request("public/contracts.get_module", locals())
def get_governance() -> Request[GovernanceReport]: "Returns the governance rules and the pending changes."; return Request("public/contracts.get_governance", locals())
