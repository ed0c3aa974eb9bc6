"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

ActivityItem = TypedDict("ActivityItem", {"id": "int", "time_ms": "int", "kind": "str", "currency": "str", "amount": "Decimal", "held": "Decimal", "fee": "Decimal", "instrument_name": NotRequired["str"], "lots": NotRequired["int"], "price": NotRequired["Decimal"], "service": NotRequired["str"], "purpose": NotRequired["str"], "subject": NotRequired["str"], "subject_id": NotRequired["int"], "from_s": NotRequired["int"], "to_s": NotRequired["int"], "hours": NotRequired["Decimal"], "business_date": NotRequired["str"], "counterparty": NotRequired["int"], "receipt": "ReceiptSubject"})
ActivityPage = TypedDict("ActivityPage", {"items": "list[ActivityItem]", "continuation": NotRequired["str"]})
BankItem = TypedDict("BankItem", {"reference": "str", "kind": "str", "date": "str", "currency": "str", "amount": "Decimal"})
BillingDetails = TypedDict("BillingDetails", {"name": "str", "address": "str", "country": "str", "tax_id": NotRequired["str"]})
BookBalance = TypedDict("BookBalance", {"currency": "str", "account": "str", "opening": "Decimal", "closing": "Decimal"})
BookLine = TypedDict("BookLine", {"date": "str", "currency": "str", "kind": "str", "account": "str", "amount": "Decimal"})
ClientMoney = TypedDict("ClientMoney", {"date": "str", "currency": "str", "parts": "list[NamedAmount]", "owed": "Decimal", "bank": "Decimal", "statement_date": NotRequired["str"], "suspense": "Decimal", "excess": "Decimal", "sweepable": "Decimal"})
DistanceSales = TypedDict("DistanceSales", {"year": "int", "country": "str", "currency": "str", "net": "Decimal"})
Document = TypedDict("Document", {"number": "str", "title": "str", "month": "str", "issued": "str", "currency": "str", "tax": "Decimal", "total": "Decimal", "html": "str", "ubl": NotRequired["str"]})
HistoryPage = TypedDict("HistoryPage", {"rows": "list[Any]", "continuation": NotRequired["str"], "total": NotRequired["int"], "complete_from": NotRequired["int"]})
Invoice = TypedDict("Invoice", {"reference": "str", "month": "str", "complete": "bool", "seller": "Party", "buyer": "Party", "currency": "str", "rate": "Decimal", "lines": "list[Line]", "net": "Decimal", "tax": "Decimal", "gross": "Decimal"})
IssuedPaper = TypedDict("IssuedPaper", {"number": "str", "title": "str", "account_id": "int", "issued": "str", "currency": "str", "tax": "Decimal", "total": "Decimal"})
Line = TypedDict("Line", {"item": "str", "quantity": NotRequired["Decimal"], "unit": NotRequired["str"], "unit_price": NotRequired["Decimal"], "net": "Decimal", "tax": "Decimal", "gross": "Decimal"})
MonthBooks = TypedDict("MonthBooks", {"month": "str", "closed": "bool", "balances": "list[BookBalance]", "income": "list[NamedAmount]", "journal": "list[BookLine]"})
NamedAmount = TypedDict("NamedAmount", {"currency": "str", "account": "str", "amount": "Decimal"})
OwnPaper = TypedDict("OwnPaper", {"number": "str", "title": "str", "month": "str", "issued": "str", "currency": "str", "tax": "Decimal", "total": "Decimal", "is_sale": "bool", "has_ubl": "bool"})
Paper = TypedDict("Paper", {"number": "str", "title": "str", "issued": "str", "total": "Decimal", "html": "str"})
PaperTax = TypedDict("PaperTax", {"number": "str", "account_id": "int", "side": "str", "category": "str", "country": "str", "tax_id": "str", "rate": "Decimal", "currency": "str", "net": "Decimal", "tax": "Decimal"})
Party = TypedDict("Party", {"name": "str", "tax_id": NotRequired["str"], "address": NotRequired["str"], "phone": NotRequired["str"], "bank": NotRequired["str"], "bank_account": NotRequired["str"]})
ReceiptSubject = TypedDict("ReceiptSubject", {"kind": "str", "id": "int"})
SavedDetails = TypedDict("SavedDetails", {"details": NotRequired["BillingDetails"]})
StatementConfirmation = TypedDict("StatementConfirmation", {"date": "str", "digest": "str", "confirmed_at": NotRequired["int"]})
StatementDates = TypedDict("StatementDates", {"dates": "list[str]", "continuation": NotRequired["str"]})
StatementFile = TypedDict("StatementFile", {"file_name": "str", "content": "str"})
StatementPart = TypedDict("StatementPart", {"file_name": "str", "content": "str", "continuation": NotRequired["str"]})
Sweep = TypedDict("Sweep", {"sweep_id": "int", "currency": "str", "amount": "Decimal", "state": "str", "reference": "str", "proposed_by": "str", "approved_by": NotRequired["str"]})

def get_activity(*, group: str | None = None, count: int | None = None, continuation: str | None = None) -> Request[ActivityPage]: "Pages through the account's trades and payments in all services."; return Request("private/records.get_activity", locals())
def public_get_history(*, subject: str, instrument_name: str | None = None, currency: str | None = None, kind: str | None = None, query: str | None = None, order_id: int | None = None, include_unfilled: bool | None = None, start_timestamp: int | None = None, end_timestamp: int | None = None, start_seq: int | None = None, end_seq: int | None = None, start_id: int | None = None, end_id: int | None = None, resolution: int | None = None, oldest_first: bool | None = None, count: int | None = None, offset: int | None = None, continuation: str | None = None, after_event: int | None = None) -> Request[HistoryPage]: "Pages through the market's history, of expired instruments too."; return Request("public/records.get_history", locals())
def get_history(*, subject: str, instrument_name: str | None = None, currency: str | None = None, kind: str | None = None, query: str | None = None, order_id: int | None = None, include_unfilled: bool | None = None, start_timestamp: int | None = None, end_timestamp: int | None = None, start_seq: int | None = None, end_seq: int | None = None, start_id: int | None = None, end_id: int | None = None, resolution: int | None = None, oldest_first: bool | None = None, count: int | None = None, offset: int | None = None, continuation: str | None = None, after_event: int | None = None) -> Request[HistoryPage]: "Pages through the account's history, with its rejected orders."; return Request("private/records.get_history", locals())
def get_statements(*, count: int | None = None, continuation: str | None = None) -> Request[StatementDates]: "Lists the account's daily statements."; return Request("private/records.get_statements", locals())
def get_statement(*, date: str, format: str | None = None) -> Request[StatementFile]: "Downloads one daily statement of the account, of up to 100 million characters."; return Request("private/records.get_statement", locals())
def get_statement_part(*, date: str, format: str | None = None, continuation: str | None = None) -> Request[StatementPart]: "Downloads a daily statement of any length in parts."; return Request("private/records.get_statement_part", locals())
def confirm_statement(*, date: str) -> Request[StatementConfirmation]: "Confirms a daily statement."; return Request("private/records.confirm_statement", locals())
def get_statement_confirmation(*, date: str) -> Request[StatementConfirmation]: "Returns whether a daily statement is confirmed."; return Request("private/records.get_statement_confirmation", locals())
def get_invoice(*, month: str, currency: str, buyer: Mapping[str, Any]) -> Request[Invoice]: "Returns the data of a month's invoice for exchange fees."; return Request("private/records.get_invoice", locals())
def issue_papers(*, month: str, currency: str, buyer: Mapping[str, Any], correct: bool | None = None, language: str | None = None) -> Request[list[Paper]]: "Numbers a finished month's invoice and credit note for exchange fees."; return Request("private/records.issue_papers", locals())
def get_own_papers(*, month: str | None = None, offset: int | None = None) -> Request[list[OwnPaper]]: "Lists up to 200 of the account's issued papers, newest first."; return Request("private/records.get_own_papers", locals())
def get_own_document(*, number: str, language: str | None = None) -> Request[Document]: "Returns one of the account's papers, as a page and in UBL."; return Request("private/records.get_own_document", locals())
def get_billing_details() -> Request[SavedDetails]: "Returns who the account is on its invoices."; return Request("private/records.get_billing_details", locals())
def set_billing_details(*, name: str, address: str, country: str, tax_id: str | None = None) -> Request[BillingDetails]: "Sets the addressee of later papers, and the tax status of later charges."; return Request("private/records.set_billing_details", locals())
def issue_open_papers(*, language: str | None = None) -> Request[list[Document]]: "Issues papers for all charges that are on none yet, and returns those issued in this month and the last."; return Request("private/records.issue_open_papers", locals())
