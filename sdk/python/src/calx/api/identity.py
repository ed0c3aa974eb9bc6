"""Generated from the API's declarations by GeneratedSdkTest. Do not edit."""

# fmt: off
# ruff: noqa
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from typing_extensions import NotRequired, TypedDict

from calx.request import Price, Request

Bank = TypedDict("Bank", {"currency": "str", "holder": "str", "account": "str", "bank": NotRequired["str"]})
BankAccount = TypedDict("BankAccount", {"id": "str", "address": "str", "registered": "bool", "usable_at": "int"})
Colleague = TypedDict("Colleague", {"user_id": NotRequired["int"], "username": "str", "roles": "list[str]", "method": "str"})
Confirmable = TypedDict("Confirmable", {"email": "str", "account_name": NotRequired["str"]})
Confirmed = TypedDict("Confirmed", {"account_id": "int", "user_id": "int"})
Consent = TypedDict("Consent", {"user_id": "int", "account_id": "int", "terms_version": "str", "accepted_at": "int"})
Credentials = TypedDict("Credentials", {"client_id": "str", "client_secret": "str", "expires_at": "int", "username": "str", "role": "str"})
Customer = TypedDict("Customer", {"account_id": "int", "name": "str", "status": "str", "deposit_reference": "str", "bank_accounts": "list[BankAccount]"})
Invitation = TypedDict("Invitation", {"user_id": "int", "token": "str", "expires_at": "int"})
Invited = TypedDict("Invited", {"username": "str", "role": "str", "totp_secret": "str", "totp_uri": "str"})
Options = TypedDict("Options", {"oidc": "bool", "registered_bank_accounts": "bool"})
PayIn = TypedDict("PayIn", {"reference": "str", "banks": "list[Bank]"})
Redirect = TypedDict("Redirect", {"url": "str", "flow": "str"})
Resolved = TypedDict("Resolved", {"values": "dict[str, str]"})
Session = TypedDict("Session", {"id": "str", "user_id": "int", "created_at": "int", "expires_at": "int", "address": "str"})
SignUpOptions = TypedDict("SignUpOptions", {"open": "bool", "terms_url": NotRequired["str"], "terms_version": NotRequired["str"]})
Team = TypedDict("Team", {"user_id": "int", "admin": "bool", "invites": "bool", "people": "list[Colleague]"})
UserInfo = TypedDict("UserInfo", {"user_id": "int", "username": "str", "role": "str", "account_id": "int", "method": "str"})
UserRoles = TypedDict("UserRoles", {"user_id": "int", "roles": "list[str]"})

def get_options() -> Request[Options]: "Says how people sign in and withdraw at this venue."; return Request("public/identity.get_options", locals())
def get_invitation(*, token: str) -> Request[Invited]: "Shows an open invitation and its TOTP secret."; return Request("public/identity.get_invitation", locals())
def accept_invitation(*, token: str, password: str, code: str) -> Request[Credentials]: "Sets the password, enrols the second factor and starts a session."; return Request("public/identity.accept_invitation", locals())
def sign_in(*, username: str, password: str, code: str) -> Request[Credentials]: "Starts a session with a password and a one-time code."; return Request("public/identity.sign_in", locals())
def start_oidc() -> Request[Redirect]: "Starts a sign-in at the OpenID Connect provider."; return Request("public/identity.start_oidc", locals())
def finish_oidc(*, flow: str, state: str, code: str, token: str | None = None, totp_code: str | None = None) -> Request[Credentials]: "Starts a session from the provider's redirect."; return Request("public/identity.finish_oidc", locals())
def get_sign_out_url() -> Request[str]: "Returns where a browser ends its session at the OpenID Connect provider; empty unless the venue asks for that."; return Request("public/identity.get_sign_out_url", locals())
def get_sessions() -> Request[list[Session]]: "Lists the caller's sessions, newest first; an API key has none."; return Request("private/identity.get_sessions", locals())
def end_session(*, id: str) -> Request[str]: "Ends one of the caller's sessions at every gateway."; return Request("private/identity.end_session", locals())
def get_bank_accounts() -> Request[list[BankAccount]]: "Lists the account's bank accounts, removed ones included."; return Request("private/identity.get_bank_accounts", locals())
def add_bank_account(*, address: str, code: str) -> Request[BankAccount]: "Registers a bank account, which can be used after the waiting period."; return Request("private/identity.add_bank_account", locals())
def remove_bank_account(*, address: str) -> Request[BankAccount]: "Removes a bank account."; return Request("private/identity.remove_bank_account", locals())
def check_destination(*, address: str) -> Request[BankAccount]: "Checks where a withdrawal may go."; return Request("private/identity.check_destination", locals())
def get_sign_up_options() -> Request[SignUpOptions]: "Says whether strangers can sign up, and on which terms."; return Request("public/identity.get_sign_up_options", locals())
def sign_up(*, email: str, language: str | None = None) -> Request[str]: "Mails a link that opens an account."; return Request("public/identity.sign_up", locals())
def get_confirmation(*, token: str) -> Request[Confirmable]: "Shows what a mailed link is for."; return Request("public/identity.get_confirmation", locals())
def confirm_email(*, token: str, terms_version: str | None = None, name: str | None = None, provides: bool | None = None) -> Request[Confirmed]: "Accepts the terms, and opens or joins the account."; return Request("public/identity.confirm_email", locals())
def get_pay_in() -> Request[PayIn]: "Says how to pay money into the account."; return Request("private/identity.get_pay_in", locals())
def get_team() -> Request[Team]: "Lists the account's people to one of them; an API key sees none."; return Request("private/identity.get_team", locals())
def invite_colleague(*, email: str, roles: Sequence[str], language: str | None = None) -> Request[str]: "Mails a link that joins the account."; return Request("private/identity.invite_colleague", locals())
def withdraw_invitation(*, email: str) -> Request[str]: "Ends an invitation that has not been followed."; return Request("private/identity.withdraw_invitation", locals())
def set_colleague_roles(*, user_id: int, roles: Sequence[str]) -> Request[str]: "Replaces another user's roles, ends their sessions, and revokes those of their keys that exceed the roles."; return Request("private/identity.set_colleague_roles", locals())
def remove_colleague(*, user_id: int) -> Request[str]: "Erases another user, ends their sessions and revokes the keys that they created."; return Request("private/identity.remove_colleague", locals())
def set_colleague_budget(*, user_id: int, amount: Price | None = None) -> Request[str]: "Sets a user's monthly budget for leases."; return Request("private/identity.set_colleague_budget", locals())
