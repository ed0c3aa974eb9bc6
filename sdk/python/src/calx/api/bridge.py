"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

Assets = TypedDict("Assets", {"kind": "str", "in_custody": "int", "tokens": "int", "in_transit": "int"})
BridgeInfo = TypedDict("BridgeInfo", {"health": "str", "halted": NotRequired["str"], "chain_id": "int", "portal": "str", "agent_id": "int", "custody_account": "int", "currency": "str", "min_withdrawal": "Decimal", "account_daily_limit": "Decimal", "owed": "Decimal", "available": "Decimal", "vault": NotRequired["Decimal"], "finalised_block": NotRequired["int"], "contracts": NotRequired["Contracts"], "rules": NotRequired["Rules"]})
Chain = TypedDict("Chain", {"chain_id": "int", "health": "str", "halted": NotRequired["str"], "finalised_block": NotRequired["int"], "vault": NotRequired["Decimal"], "settled": "Decimal", "in_transit": "Decimal", "available": "Decimal", "room": NotRequired["Decimal"], "leases": "int", "titles": "int"})
Contracts = TypedDict("Contracts", {"stablecoin": "str", "leases": "str", "titles": "str", "feeds": "dict[str, str]"})
DealEntry = TypedDict("DealEntry", {"entry_id": "int", "time_s": "int", "type": "str", "from_s": NotRequired["int"], "to_s": NotRequired["int"], "quantity": "int", "currency": "str", "legs": "list[EntryLeg]", "lost": NotRequired["str"]})
Destination = TypedDict("Destination", {"destination": "str", "usable_s": "int", "chain_id": NotRequired["int"]})
EntryLeg = TypedDict("EntryLeg", {"purpose": NotRequired["str"], "source": NotRequired["EntryPocket"], "target": NotRequired["EntryPocket"], "amount": "Decimal"})
EntryPage = TypedDict("EntryPage", {"entries": "list[DealEntry]", "next_before_id": NotRequired["int"]})
EntryPocket = TypedDict("EntryPocket", {"account_id": "int", "name": "str", "deal": NotRequired["str"]})
OpenItemView = TypedDict("OpenItemView", {"item_id": "int", "kind": "str", "deal": "str", "accounts": "list[int]", "description": "str", "book": NotRequired["str"], "reverse": NotRequired["str"], "needs_account": "bool", "state": "str", "note": NotRequired["str"], "decided_by": NotRequired["str"], "step": NotRequired["OperatorStep"]})
OperatorStep = TypedDict("OperatorStep", {"command": "str", "fields": "str"})
Order = TypedDict("Order", {"action": "str", "id": "int", "to": "str", "subject": "str", "amount": "int", "time": "int", "deadline": "int", "text": "str"})
PendingDeposit = TypedDict("PendingDeposit", {"address": "str", "amount": "Decimal", "block": "int", "chain_id": NotRequired["int"]})
Rules = TypedDict("Rules", {"signers": "list[str]", "quorum": "int", "price_quorum": "int", "large_quorum": "int", "daily_limit_micros": "int"})
Supply = TypedDict("Supply", {"balanced": "bool", "currency": "str", "vaults": "Decimal", "settled": "Decimal", "in_transit": "Decimal", "assets": "list[Assets]", "chains": "list[Chain]"})
TransferView = TypedDict("TransferView", {"transfer_id": "int", "kind": "str", "state": "str", "created_s": "int", "amount": NotRequired["Decimal"], "address": NotRequired["str"], "asset_id": NotRequired["int"], "to_account": NotRequired["int"], "large": "bool", "hashlock": NotRequired["str"], "secret": NotRequired["str"], "expires_s": NotRequired["int"], "note": NotRequired["str"], "chain_id": NotRequired["int"]})
UnsignedOrder = TypedDict("UnsignedOrder", {"order": "Order", "missing": "int", "signed_by": "list[str]"})

def add_destination(*, destination: str, chain_id: int | None = None) -> Request[Destination]: "Allows withdrawals to an address, or locks for an account, after a waiting time."; return Request("private/bridge.add_destination", locals())
def remove_destination(*, destination: str, chain_id: int | None = None) -> Request[str]: "Removes a destination at once."; return Request("private/bridge.remove_destination", locals())
def get_destinations() -> Request[list[Destination]]: "Lists the account's destinations."; return Request("private/bridge.get_destinations", locals())
def withdraw(*, request_id: str, address: str, amount: Price, chain_id: int | None = None) -> Request[TransferView]: "Holds cash, which needs an allowance, and pays it out in the stablecoin."; return Request("private/bridge.withdraw", locals())
def get_transfers(*, below: int | None = None, count: int | None = None) -> Request[list[TransferView]]: "Lists the account's transfers, and locks from and for it, newest first."; return Request("private/bridge.get_transfers", locals())
def get_pending_deposits() -> Request[list[PendingDeposit]]: "Lists deposits in blocks that are not final."; return Request("private/bridge.get_pending_deposits", locals())
def lock(*, request_id: str, to_account: int, amount: Price, hashlock: str, expires_s: int) -> Request[TransferView]: "Holds cash for another account until a secret is shown or the time is up."; return Request("private/bridge.lock", locals())
def claim(*, transfer_id: int, secret: str) -> Request[TransferView]: "Pays a lock to its recipient, and shows the secret to its sender."; return Request("private/bridge.claim", locals())
def get_info(*, chain_id: int | None = None) -> Request[BridgeInfo]: "Returns the bridge's state, contracts and limits on one chain."; return Request("public/bridge.get_info", locals())
def get_unsigned(*, after: int | None = None, chain_id: int | None = None) -> Request[list[UnsignedOrder]]: "Lists up to 100 orders of one chain that lack signatures, oldest first."; return Request("public/bridge.get_unsigned", locals())
def add_signature(*, order_id: int, signature: str) -> Request[UnsignedOrder]: "Adds a signer's EIP-712 signature to an order."; return Request("public/bridge.add_signature", locals())
def get_supply() -> Request[Supply]: "Returns each chain's vault and tokens, against what the venue has settled and keeps in custody."; return Request("public/bridge.get_supply", locals())
def get_entries(*, kind: str, number: int | None = None, before_id: int | None = None, count: int | None = None) -> Request[EntryPage]: "Lists the entries of a deal that move your money, with your side of each."; return Request("private/bridge.get_entries", locals())
