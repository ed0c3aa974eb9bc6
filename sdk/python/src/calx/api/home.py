"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

Attention = TypedDict("Attention", {"kind": "str", "id": NotRequired["int"], "currency": "str", "amount": NotRequired["Decimal"], "due_s": "int", "left_s": "int"})
DeliveryView = TypedDict("DeliveryView", {"target_id": "int", "channel": "str", "state": "str", "attempts": "int", "error": NotRequired["str"]})
HeldUnits = TypedDict("HeldUnits", {"symbol": "str", "units": "int", "currency": "str", "value": NotRequired["Decimal"], "investing": "Decimal"})
MoneyBalance = TypedDict("MoneyBalance", {"currency": "str", "total": "Decimal", "withdrawable": "Decimal", "parts": "list[MoneyPart]"})
MoneyPart = TypedDict("MoneyPart", {"kind": "str", "amount": "Decimal"})
MoneyView = TypedDict("MoneyView", {"balances": "list[MoneyBalance]", "unavailable": "list[str]"})
MonthCost = TypedDict("MonthCost", {"model": "str", "currency": "str", "hours": "Decimal", "cost": "Decimal", "hedged_hours": "int", "hedge_price": NotRequired["Decimal"], "hedge_result": "Decimal", "net_cost": "Decimal"})
NotificationPage = TypedDict("NotificationPage", {"notifications": "list[NotificationView]", "continuation": NotRequired["str"]})
NotificationView = TypedDict("NotificationView", {"notification_id": "int", "time_ms": "int", "kind": "str", "subject": NotRequired["str"], "state": NotRequired["str"], "amount": NotRequired["Decimal"], "currency": NotRequired["str"], "due_s": NotRequired["int"], "deliveries": "list[DeliveryView]"})
OpenJob = TypedDict("OpenJob", {"job_id": "int", "name": "str", "lease_id": "int", "state": "str"})
OpenLease = TypedDict("OpenLease", {"lease_id": "int", "state": "str", "model": "str", "gpus": "int", "start_s": "int", "end_s": "int", "currency": "str", "price": "Decimal", "held": "Decimal", "simulated": "bool"})
OpenLoan = TypedDict("OpenLoan", {"loan_id": "int", "role": "str", "state": "str", "currency": "str", "outstanding": "Decimal", "instalment": "Decimal", "next_due_s": NotRequired["int"]})
OpenPosition = TypedDict("OpenPosition", {"instrument_name": "str", "currency": "str", "lots": "int", "average_price": "Decimal", "mark_price": "Decimal", "result": "Decimal"})
Summary = TypedDict("Summary", {"date": "str", "balances": "list[Wealth]", "positions": "list[OpenPosition]", "position_count": "int", "leases": "list[OpenLease]", "jobs": "list[OpenJob]", "loans": "list[OpenLoan]", "units": "list[HeldUnits]", "month": "list[MonthCost]", "attention": "list[Attention]", "unavailable": "list[str]"})
TargetList = TypedDict("TargetList", {"sends_mail": "bool", "webhook_origins": "list[str]", "targets": "list[TargetView]"})
TargetView = TypedDict("TargetView", {"target_id": "int", "channel": "str", "address": "str", "state": "str", "kinds": "list[str]", "language": "str", "is_user": "bool", "secret": NotRequired["str"]})
TotalDay = TypedDict("TotalDay", {"date": "str", "total": "Decimal"})
Wealth = TypedDict("Wealth", {"currency": "str", "total": "Decimal", "equity": "Decimal", "cash": "Decimal", "unsettled": "Decimal", "margin": "Decimal", "free": "Decimal", "held": "Decimal", "held_for_compute": "Decimal", "held_for_finance": "Decimal", "held_for_other": "Decimal", "options": "Decimal", "set_aside": "Decimal", "history": "list[TotalDay]"})
WorthDay = TypedDict("WorthDay", {"currency": "str", "date": "str", "total": "Decimal", "loans_and_units": "Decimal"})

def get_summary() -> Request[Summary]: "Returns what the account has in all services, and what needs it."; return Request("private/home.get_summary", locals())
def get_money() -> Request[MoneyView]: "Returns all of the account's money: cash, card credit, holds, security and debts."; return Request("private/home.get_money", locals())
def get_total_history() -> Request[list[WorthDay]]: "Lists the account's total with loans and fund units after each of the last 400 business dates, oldest first."; return Request("private/home.get_total_history", locals())
def get_notifications(*, count: int | None = None, continuation: str | None = None) -> Request[NotificationPage]: "Pages through the last 90 days' notifications."; return Request("private/home.get_notifications", locals())
def get_targets() -> Request[TargetList]: "Lists the account's mailboxes and webhooks."; return Request("private/home.get_targets", locals())
def add_target(*, channel: str, address: str, kinds: Sequence[str] | None = None, language: str | None = None) -> Request[TargetView]: "Adds a webhook, or a mailbox, which gets a code to confirm."; return Request("private/home.add_target", locals())
def confirm_target(*, target_id: int, code: str) -> Request[TargetView]: "Confirms a mailbox."; return Request("private/home.confirm_target", locals())
def set_target(*, target_id: int, kinds: Sequence[str], language: str | None = None) -> Request[TargetView]: "Sets what a target gets."; return Request("private/home.set_target", locals())
def remove_target(*, target_id: int) -> Request[TargetView]: "Removes a target."; return Request("private/home.remove_target", locals())
def test_target(*, target_id: int) -> Request[TargetView]: "Sends a test to a target, and enables it again if it was disabled."; return Request("private/home.test_target", locals())
