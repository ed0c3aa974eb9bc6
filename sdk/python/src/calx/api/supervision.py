"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

Application = TypedDict("Application", {"name": "str", "company": "bool", "country": "str", "lei": NotRequired["str"], "birth_date": NotRequired["str"], "identifier": NotRequired["str"], "owners": "list[Owner]", "bank_accounts": "list[str]", "risk_disclosure_accepted": "bool", "experience_years": "int", "can_bear_losses": "bool"})
Assessment = TypedDict("Assessment", {"rating": "str", "probability": "Decimal", "reasons": "list[str]"})
Case = TypedDict("Case", {"case_id": "int", "group_id": "int", "state": "str", "opened_ms": "int", "rules": "list[str]", "proposal": NotRequired["str"], "proposer": NotRequired["str"], "action": NotRequired["str"], "approver": NotRequired["str"]})
CaseList = TypedDict("CaseList", {"cases": "list[Case]", "continuation": NotRequired["str"]})
Customer = TypedDict("Customer", {"account_id": "int", "state": "str", "revision": "int", "application": "Application", "documents": "list[str]", "reason": "str"})
CustomerList = TypedDict("CustomerList", {"customers": "list[Customer]", "continuation": NotRequired["str"]})
DailyBulletin = TypedDict("DailyBulletin", {"date": "str", "instruments": "list[Line]"})
Detail = TypedDict("Detail", {"summary": "Case", "accounts": "list[int]", "alerts": "list[Raised]", "notes": "list[Note]"})
Dispute = TypedDict("Dispute", {"dispute_id": "int", "account_id": "int", "kind": "str", "id": "int", "state": "str", "due_ms": "int", "overdue": "bool", "remedy": "str", "steps": "list[Note]"})
Head = TypedDict("Head", {"verifier_key": "str", "checkpoint": "str", "consistency": "list[str]"})
Hit = TypedDict("Hit", {"date": "str", "group_id": "int", "instrument_name": "str", "order_ids": "list[int]"})
Level = TypedDict("Level", {"price": "Decimal", "lots": "int", "group_lots": "int"})
Line = TypedDict("Line", {"instrument_name": "str", "open": NotRequired["Decimal"], "high": NotRequired["Decimal"], "low": NotRequired["Decimal"], "close": NotRequired["Decimal"], "settlement": NotRequired["Decimal"], "volume": "int", "block_volume": "int", "open_interest": "int", "spread_ticks": NotRequired["Decimal"], "depth_lots": NotRequired["Decimal"], "impact_ticks": NotRequired["Decimal"]})
Moment = TypedDict("Moment", {"record": "dict[str, str]", "bids": "list[Level]", "asks": "list[Level]"})
Note = TypedDict("Note", {"time_ms": "int", "author": "str", "step": "str", "text": "str"})
Owner = TypedDict("Owner", {"name": "str", "percent": "int", "birth_date": NotRequired["str"], "identifier": NotRequired["str"]})
Raised = TypedDict("Raised", {"rule": "str", "time_ms": "int", "instrument_name": "str", "summary": "str", "order_ids": "list[int]"})
Receipts = TypedDict("Receipts", {"verifier_key": "str", "receipts": "list[str]", "continuation": NotRequired["str"]})
Report = TypedDict("Report", {"detail": "Detail", "customers": "list[Application]", "verifier_key": "str", "receipts": "list[str]"})
Rule = TypedDict("Rule", {"name": "str", "expression": "str"})
Scope = TypedDict("Scope", {"regulator": "str", "jurisdictions": "list[str]"})
Standing = TypedDict("Standing", {"customer": NotRequired["Customer"], "status": "str", "warnings": "list[str]"})
TrialResult = TypedDict("TrialResult", {"alerts": "int", "hits": "list[Hit]"})
Unusual = TypedDict("Unusual", {"group_id": "int", "score": "Decimal", "reason": "str"})

def open_dispute(*, kind: str, id: int, text: str) -> Request[Dispute]: "Disputes one of the account's trades, orders, deliveries or holds, within 30 days."; return Request("private/supervision.open_dispute", locals())
def get_disputes() -> Request[list[Dispute]]: "Lists the caller's disputes, or for staff the latest 200, open ones first."; return Request("private/supervision.get_disputes", locals())
def advance_dispute(*, dispute_id: int, state: str, text: str, remedy: str | None = None) -> Request[Dispute]: "Answers, mediates, decides or closes a dispute."; return Request("private/supervision.advance_dispute", locals())
def get_dispute_evidence(*, dispute_id: int) -> Request[list[str]]: "Returns proof files of a dispute's steps and subject."; return Request("private/supervision.get_dispute_evidence", locals())
def get_cases(*, state: str | None = None, count: int | None = None, continuation: str | None = None) -> Request[CaseList]: "Lists cases."; return Request("private/supervision.get_cases", locals())
def get_case(*, case_id: int) -> Request[Detail]: "Returns a case with its alerts and notes."; return Request("private/supervision.get_case", locals())
def export_case(*, case_id: int) -> Request[Report]: "Returns a case as a suspicious-activity report with proofs."; return Request("private/supervision.export_case", locals())
def get_market_alerts() -> Request[list[Raised]]: "Lists the latest alerts about the market as a whole, such as thin books."; return Request("private/supervision.get_market_alerts", locals())
def add_note(*, case_id: int, text: str) -> Request[Detail]: "Adds a note to a case."; return Request("private/supervision.add_note", locals())
def propose(*, case_id: int, action: str, reason: str) -> Request[Detail]: "Proposes how a case is decided."; return Request("private/supervision.propose", locals())
def approve(*, case_id: int, action: str) -> Request[Detail]: "Approves another officer's proposal, which the venue then enforces."; return Request("private/supervision.approve", locals())
def set_control_group(*, account_id: int, with_account_id: int) -> Request[list[int]]: "Pools an account with others under common control."; return Request("private/supervision.set_control_group", locals())
def set_regulator_scope(*, regulator: str, jurisdictions: Sequence[str]) -> Request[Scope]: "Sets the jurisdictions whose accounts a regulator sees."; return Request("private/supervision.set_regulator_scope", locals())
def get_rules() -> Request[list[Rule]]: "Lists the armed CEL rules."; return Request("private/supervision.get_rules", locals())
def set_rule(*, name: str, expression: str) -> Request[list[Rule]]: "Arms, changes or disarms a CEL rule."; return Request("private/supervision.set_rule", locals())
def try_rule(*, expression: str, days: int | None = None) -> Request[TrialResult]: "Tries a CEL rule on past days, without raising alerts."; return Request("private/supervision.try_rule", locals())
def get_anomalies(*, date: str | None = None) -> Request[list[Unusual]]: "Ranks control groups by how unusual their day is."; return Request("private/supervision.get_anomalies", locals())
def get_bulletin(*, date: str | None = None) -> Request[DailyBulletin]: "Returns a business date's prices, volume, open interest and liquidity."; return Request("public/supervision.get_bulletin", locals())
def report_client_order(*, client_account_id: int, instrument_name: str, direction: str) -> Request[str]: "A broker reports a client's order as it receives it."; return Request("private/supervision.report_client_order", locals())
def report_index_influence(*, account_id: int, product_id: int, date: str, fixing_micros: int, without_micros: int) -> Request[str]: "Reports how far one contributor moved a fixing."; return Request("private/supervision.report_index_influence", locals())
def get_checkpoint(*, old_size: int | None = None) -> Request[Head]: "Returns the audit log's newest checkpoint."; return Request("public/supervision.get_checkpoint", locals())
def get_receipts(*, kind: str, id: int, fields: Sequence[str] | None = None, continuation: str | None = None) -> Request[Receipts]: "Returns proofs of the account's trade, order, delivery or held funds."; return Request("private/supervision.get_receipts", locals())
def get_order_life(*, order_id: int) -> Request[list[Moment]]: "Returns each event of an order, with the book at that moment."; return Request("private/supervision.get_order_life", locals())
def submit_application(*, application: Mapping[str, Any]) -> Request[Customer]: "Submits or replaces the account's application."; return Request("private/supervision.submit_application", locals())
def add_document(*, kind: str, content: str, offset: int | None = None) -> Request[Customer]: "Adds or replaces a document of the application."; return Request("private/supervision.add_document", locals())
def get_standing() -> Request[Standing]: "Returns the account's application, status and warnings."; return Request("private/supervision.get_standing", locals())
def kyc_decision(*, account_id: int, revision: int, state: str, reason: str, signature: str) -> Request[str]: "The webhook by which an outside KYC vendor decides an application."; return Request("public/supervision.kyc_decision", locals())
def get_customers(*, state: str | None = None, continuation: str | None = None) -> Request[CustomerList]: "Lists applications."; return Request("private/supervision.get_customers", locals())
def get_document(*, account_id: int, kind: str) -> Request[str]: "Returns a customer's document in base64."; return Request("private/supervision.get_document", locals())
def decide_application(*, account_id: int, revision: int, state: str, reason: str) -> Request[Customer]: "Approves or rejects an application, or asks for more."; return Request("private/supervision.decide_application", locals())
def rate_customer(*, account_id: int, statement: Mapping[str, Price]) -> Request[Assessment]: "Proposes a credit rating from a statement and the account's conduct."; return Request("private/supervision.rate_customer", locals())
def erase_customer(*, account_id: int) -> Request[str]: "Erases an account's personal data from supervision; proofs stay valid."; return Request("private/supervision.erase_customer", locals())
