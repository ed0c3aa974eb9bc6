"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

CheckpointReceipt = TypedDict("CheckpointReceipt", {"checkpoint": "str", "receipt": "str"})
FixingReceipt = TypedDict("FixingReceipt", {"statement": "str", "receipt": "str"})
LienReceipt = TypedDict("LienReceipt", {"receipt": "str"})
OpenItemView = TypedDict("OpenItemView", {"item_id": "int", "kind": "str", "deal": "str", "accounts": "list[int]", "description": "str", "book": NotRequired["str"], "reverse": NotRequired["str"], "needs_account": "bool", "state": "str", "note": NotRequired["str"], "decided_by": NotRequired["str"], "step": NotRequired["OperatorStep"]})
OperatorStep = TypedDict("OperatorStep", {"command": "str", "fields": "str"})

def get_lien_receipt(*, lien_id: str) -> Request[LienReceipt]: "Returns the validators' proof that the ledger has accepted a lien."; return Request("private/consortium.get_lien_receipt", locals())
def get_fixing_receipt(*, product: str, date: str) -> Request[FixingReceipt]: "Returns the validators' proof of a final fixing."; return Request("public/consortium.get_fixing_receipt", locals())
def get_checkpoint_receipt(*, min_size: int | None = None) -> Request[CheckpointReceipt]: "Returns the validators' proof of a checkpoint of the audit log."; return Request("public/consortium.get_checkpoint_receipt", locals())
