#!/usr/bin/env python3
"""Runs two venues of `calx init` and four validators through a late join, a double pledge, a halt, a restore and a contract.

Usage: testing/consortium/two_venues.py FOLDER [COMETBFT]
It needs a built checkout. Without the program COMETBFT, it needs Go to build one. The GPUs are simulated.
The logs stay in FOLDER. Given the same FOLDER again, it goes on with the first stage that has not passed.
"""

from __future__ import annotations

import base64
import hashlib
import json
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "hosts"))

from one_host import free_ports
from three_hosts import CALX, ENVIRONMENT, Host, NotYetError, calx, simulated_gpus, step, until

STAGES = ("found", "open_venues", "pledge", "verify", "halt", "move", "restore", "vote", "contract")
MEMBERS = {"north": "venue", "south": "venue", "bank": "lender", "regulator": "regulator"}
# Simulated UUIDs count from the first cluster and node, so south's only node has the GPUs of north's first.
NODES = {"north": 3, "south": 1}
SHARED_GPU = "SIM-1-n1-0"
DEPOSIT = 5_000
TERMS = {"model": "H100", "gpus": 8, "commitment": 100, "rate": 0.1, "months": 12, "running_cost": 0, "covenants": []}
STATUS_INTERVAL_S = 8
DAY_S = 86_400


def refusal(attempt: Callable[[], object]) -> str:
    try:
        attempt()
    except NotYetError as error:
        return str(error)
    raise AssertionError("it was not refused")


class Story:
    def __init__(self, root: Path, engine: str | None) -> None:
        self.root = root
        self.engine = ["--engine", engine] if engine else []
        self.file = root / "story.json"
        self.state: dict[str, Any] = json.loads(self.file.read_text()) if self.file.exists() else {"passed": []}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.venues = {name: Host(root / self.state.get(f"{name} folder", name)) for name in NODES}

    def once(self, name: str, action: Callable[[], Any]) -> Any:
        """Stores the result, so that a repeated stage does not act again."""
        if name not in self.state:
            self.state[name] = action()
            self.save()
        return self.state[name]

    def save(self) -> None:
        self.file.write_text(json.dumps(self.state, indent=1))

    def start(self, name: str, *words: object) -> None:
        with (self.root / f"{name}.out").open("ab") as output:
            self.processes[name] = subprocess.Popen(
                list(map(str, words)), env=ENVIRONMENT, stdout=output, stderr=output, process_group=0
            )

    def kill(self, name: str, number: signal.Signals = signal.SIGKILL) -> None:
        process = self.processes.pop(name)
        with suppress(ProcessLookupError):
            os.killpg(process.pid, number)
        process.wait()

    def node(self, member: str) -> Path:
        return self.root / f"node-{member}"

    def start_validators(self) -> None:
        for member in MEMBERS:
            if f"validator-{member}" not in self.processes:
                self.start(f"validator-{member}", CALX, "consortium", "run", self.node(member), *self.engine)
                if not self.engine:
                    # Only the first has to build the engine.
                    until(f"{member} runs", lambda: "Running" in (self.root / "validator-north.out").read_text())

    def up(self, name: str) -> None:
        venue = self.venues[name]
        if venue.process is None or venue.process.poll() is not None:
            venue.up()
            until(f"{venue.folder.name} runs", lambda: venue.urls() and venue.call("public/finance.get_info"))

    def down(self, name: str, number: signal.Signals = signal.SIGTERM) -> None:
        venue = self.venues[name]
        venue.send(number)
        if venue.process is not None:
            venue.process.wait()

    def start_provider(self, name: str) -> None:
        if f"gpus-{name}" not in self.processes:
            token = self.once(f"{name} token", lambda: self.insist(name, "provider", "grid.create_join_token")["token"])
            self.start(f"gpus-{name}", *simulated_gpus(CALX), self.venues[name].urls()[-1], token, NODES[name])

    def call(self, venue: str, customer: str, method: str, **params: object) -> Any:
        return self.venues[venue].call(f"private/{method}", self.state[f"{venue} {customer}"], **params)

    def insist(self, venue: str, customer: str, method: str, **params: object) -> Any:
        return until(f"{venue}: {method}", lambda: [self.call(venue, customer, method, **params)], 1)[0]

    def status(self, venue: str) -> str:
        command = [CALX, "status", str(self.venues[venue].folder)]
        done = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, check=False)
        return done.stdout + done.stderr

    def await_status(self, venue: str, pattern: str) -> re.Match[str]:
        found: re.Match[str] = until(
            f"calx status says: {pattern}", lambda: re.search(pattern, self.status(venue)), STATUS_INTERVAL_S
        )
        print(found.string, end="")
        return found

    def await_no_problem(self, venue: str) -> None:
        until("calx status names no problem of the ledger", lambda: "ledger" not in self.status(venue), 5)

    def register(self, venue: str) -> None:
        def attempt() -> bool:
            statement = self.call(venue, "provider", "grid.get_title_statement")
            return len(self.call(venue, "provider", "finance.register_titles", **statement)) == NODES[venue]

        until(f"{venue} has titles", attempt, 2)

    def request(self, venue: str, name: str) -> int:
        return int(self.insist(venue, "provider", "finance.request_loan", request_id=name, terms=TERMS)["id"])

    def lien(self, venue: str, loan: int) -> Any:
        return self.call(venue, "lender", "finance.get_lien", id=loan)["lien"]

    def status_of_lien(self, venue: str, loan: int) -> str | None:
        """None while the venue is in no consortium."""
        lien = self.call(venue, "lender", "finance.get_lien", id=loan).get("lien")
        return str(lien["status"]) if lien else None

    def lend(self, venue: str, loan: int) -> None:
        until(f"{venue}: loan {loan} has its lien", lambda: self.status_of_lien(venue, loan) == "recorded")
        self.fund(venue, loan)

    def fund(self, venue: str, loan: int) -> None:
        self.insist(venue, "lender", "finance.fund_loan", request_id=f"fund {loan}", id=loan)
        self.insist(venue, "provider", "finance.draw", request_id=f"draw {loan}", id=loan, amount=50)

    def verified(self, name: str, answer: Any) -> str:
        file = self.root / f"{name}.json"
        file.write_text(answer["receipt"])
        text = calx("consortium", "verify", file, "--genesis", self.root / "genesis.json")
        step(text.splitlines()[0])
        return text

    def found(self) -> None:
        port = free_ports()
        for index, (member, role) in enumerate(MEMBERS.items()):
            addresses = ["--address", f"127.0.0.1:{port + 2 * index}", "--rpc", f"127.0.0.1:{port + 2 * index + 1}"]
            calx("consortium", "init", self.node(member), "--name", member, "--role", role, *addresses)
        cards = [self.node(member) / "member.json" for member in MEMBERS]
        calx("consortium", "found", "--name", "gpus", "--out", self.root / "genesis.json", *cards)
        for member in MEMBERS:
            self.state[f"{member} joined"] = calx("consortium", "join", self.node(member), self.root / "genesis.json")

    def open_venues(self) -> None:
        for name, venue in self.venues.items():
            if not venue.folder.exists():
                port = free_ports()
                calx("init", venue.folder, "--trial", "--hours", "always", "--port", port, "--http", port + 55)
            self.up(name)
            for account, customer in enumerate(("provider", "lender"), 1):
                self.once(f"{name} {customer}", partial(self.open_account, venue, account))
            first_fixing = ("fixing", "--product", "H100", "--price", "2.50", "--final")
            self.once(f"{name} fixing", partial(venue.operate, *first_fixing))
        self.once("south applied", partial(self.join, "south"))

    def open_account(self, venue: Host, number: int) -> Any:
        account = json.loads(venue.operate("account", "open", "--json", "--name", f"customer {number}"))["account"]
        venue.operate("deposit", "--account", account, "--amount", DEPOSIT)
        scopes = "read,trade,withdraw,provider"
        key = json.loads(venue.operate("key", "create", "--json", "--account", account, "--scopes", scopes))
        agent = venue.call("public/finance.get_info")["agent_id"]
        allowance = {"agent_id": agent, "currency": "USD", "amount": DEPOSIT}
        until("finance has an allowance", lambda: [venue.call("private/calx.set_allowance", key, **allowance)])
        return key

    def join(self, name: str) -> str:
        """Adds the line that `calx consortium join` has printed."""
        with (self.venues[name].folder / "venue.conf").open("a") as config:
            config.write(self.state[f"{name} joined"].partition("For venue.conf: ")[2])
        applied = self.venues[name].operate("apply")
        print(applied, end="")
        return applied

    def pledge(self) -> None:
        self.register("north")
        loan = self.request("north", "first")
        self.fund("north", loan)
        self.once("north applied", partial(self.join, "north"))
        until("north's running loan gets a lien", lambda: self.status_of_lien("north", loan) == "recorded")
        self.register("south")

        def status() -> str:
            return str(self.call("south", "provider", "finance.get_title_records")[0]["status"])

        until("south refuses the title", lambda: status() == "pledged_elsewhere")
        reason = refusal(lambda: self.call("south", "provider", "finance.request_loan", request_id="no", terms=TERMS))
        assert "pledged at the venue north" in reason, reason
        step(reason)

    def verify(self) -> None:
        north = self.venues["north"]
        lien = self.lien("north", 1)["lien_id"]
        answer = self.insist("north", "lender", "consortium.get_lien_receipt", lien_id=lien)
        assert lien in self.verified("lien", answer)
        assert lien in calx("consortium", "title", self.node("bank"), SHARED_GPU)

        answer = until("a checkpoint is recorded", lambda: north.call("public/consortium.get_checkpoint_receipt"))
        root = base64.b64decode(answer["checkpoint"].splitlines()[2])
        assert root.hex() in self.verified("checkpoint", answer)

        history = north.call("public/calx.get_index_history", index_name="H100")
        fixing = [each for each in history if each["status"] == "final"][-1]
        wanted = {"product": "H100", "date": fixing["date"]}
        answer = until("a fixing is recorded", lambda: north.call("public/consortium.get_fixing_receipt", **wanted))
        statement = f"H100 {fixing['date']} {fixing['price']:.6f} USD"
        assert hashlib.sha256(statement.encode()).hexdigest() in self.verified("fixing", answer)

    def trade(self) -> None:
        north = self.venues["north"]
        future = until(
            "futures are listed", lambda: north.call("public/get_instruments", currency="H100", kind="future")
        )
        name = future[1]["instrument_name"]
        mark = north.call("public/ticker", instrument_name=name)["mark_price"]
        order = {"instrument_name": name, "amount": 1, "price": round(mark, 2)}
        self.insist("north", "provider", "sell", **order)
        assert self.insist("north", "lender", "buy", **order)["trades"]

    def halt(self) -> None:
        until("the lien is known", lambda: self.lien("north", 1)["status"] == "recorded")
        self.kill("validator-bank")
        self.kill("validator-regulator")
        loan = self.request("north", "during the halt")
        self.trade()
        self.await_status("north", "ledger has halted")
        self.down("north", signal.SIGKILL)
        self.up("north")
        until("the running loan keeps its lien", lambda: self.lien("north", 1)["status"] == "recorded")
        reason = refusal(lambda: self.call("north", "lender", "finance.fund_loan", request_id="early", id=loan))
        step(reason)
        assert self.lien("north", loan)["status"] == "waiting"

        self.start_validators()
        self.lend("north", loan)
        self.await_no_problem("north")

    def move(self) -> None:
        self.insist("north", "provider", "finance.prepay", request_id="prepay", id=1)
        self.insist("north", "provider", "finance.retire_title", title_id=1)
        self.lend("south", self.request("south", "moved"))
        assert "title at south" in calx("consortium", "title", self.node("bank"), SHARED_GPU)

    def restore(self) -> None:
        backup, folder = self.root / "north.zip", self.root / "north-restored"
        if self.venues["north"].folder != folder:
            self.once("backup", lambda: calx("backup", self.venues["north"].folder, "--out", backup))
            self.trade()
            loan = self.request("north", "after the backup")
            self.lend("north", loan)
            self.state["forgotten"] = self.lien("north", loan)["lien_id"]
            self.down("north")
            calx("restore", backup, folder)
            self.state["north folder"] = folder.name
            self.venues["north"] = Host(folder)
            self.up("north")
            step(refusal(lambda: self.venues["north"].call("public/consortium.get_checkpoint_receipt")))
            assert self.lien("north", 2)["status"] == "waiting"
        self.once("live", lambda: calx("go-live", folder))

    def decide(self, command: re.Match[str]) -> None:
        """Three of the four members run the command that north's status names."""
        for member in ("south", "bank", "regulator"):
            answer = calx(*command[1].replace("NODE", str(self.node(member))).split())
        assert "It has passed" in answer, answer

    def vote(self) -> None:
        if "forked" not in self.state:
            command = self.await_status("north", r"rewritten history.* calx (consortium vote fork \S+ \S+ --to [\w:]+)")
            assert self.lien("north", 2)["status"] == "waiting"
            self.decide(command)
            self.state["forked"] = True
        until("north goes on", lambda: self.lien("north", 2)["status"] == "recorded")
        assert self.state["forgotten"] in calx("consortium", "title", self.node("bank"), "SIM-1-n3-0")
        reason = refusal(lambda: self.call("north", "provider", "finance.request_loan", request_id="no", terms=TERMS))
        assert "another lien" in reason, reason

        self.decide(
            self.await_status("north", rf"calx (consortium vote discharge \S+ north {self.state['forgotten']})")
        )
        # A checkpoint goes with the lien only if the audit log has grown since the fork.
        self.trade()
        self.lend("north", self.request("north", "after the vote"))
        answer = until("a checkpoint", lambda: self.venues["north"].call("public/consortium.get_checkpoint_receipt"))
        assert "forks of this log before it: 1" in self.verified("checkpoint-after-fork", answer)
        self.await_no_problem("north")

    def sign_contract(self) -> int:
        """North's lender buys two months of one GPU from its provider."""
        agent = self.venues["north"].call("public/grid.get_info")["agent_id"]
        for customer in ("provider", "lender"):
            self.insist("north", customer, "calx.set_allowance", agent_id=agent, currency="USD", amount=DEPOSIT)
        start_s = self.once("contract start", lambda: int(time.time()) + 10 * DAY_S)
        terms = {"model": "H100", "gpus": 1, "months": 2, "start_s": start_s}
        tender = self.insist("north", "lender", "grid.post_tender", request_id="tender", terms=terms)["tender_id"]
        answer = self.insist("north", "provider", "grid.answer_tender", tender_id=tender, price=2.5)["answers"][0]
        signed = self.insist("north", "lender", "grid.accept_answer", tender_id=tender, answer_id=answer["answer_id"])
        return int(signed["contract_id"])

    def contract(self) -> None:
        """The title that a repaid loan has freed gets a new owner, comes back, and secures a firm contract."""

        def title() -> str:
            return calx("consortium", "title", self.node("bank"), "SIM-1-n2-0")

        def transfer(customer: str, account: int) -> None:
            owner = re.findall(r"owner \w+", title())[0]
            self.insist("north", customer, "finance.transfer_title", title_id=2, to_account=account, reference="sale")
            until("the ledger has the new owner", lambda: owner not in title())

        self.insist("north", "provider", "finance.prepay", request_id="prepay 2", id=2)
        until("the lien is released", lambda: "no lien" in title())
        transfer("provider", 2)
        transfer("lender", 1)

        number = self.once("contract", self.sign_contract)
        statement = self.insist("north", "provider", "grid.get_contract_statement", contract_id=number)
        offer = {"contract": statement, "model": "H100", "gpus": 8, "amount": 100}
        loan = self.insist("north", "provider", "finance.pledge_titles", request_id="titles", **offer)["loan"]["id"]
        self.insist("north", "lender", "finance.accept_titles", request_id="accept", id=loan)
        lien = self.lien("north", loan)["lien_id"]
        assert lien in title()
        answer = self.insist("north", "lender", "consortium.get_lien_receipt", lien_id=lien)
        assert lien in self.verified("contract", answer)

    def run(self) -> None:
        try:
            for stage in STAGES:
                if stage in self.state["passed"]:
                    continue
                if "found" in self.state["passed"]:
                    self.start_validators()
                if "open_venues" in self.state["passed"]:
                    for name in ("north",) if "move" in self.state["passed"] else NODES:
                        self.up(name)
                        self.start_provider(name)
                step(f"== {stage}")
                getattr(self, stage)()
                self.state["passed"].append(stage)
                self.save()
            step("every stage has passed")
        finally:
            self.save()
            for name in NODES:
                self.down(name)
            for name in list(self.processes):
                self.kill(name, signal.SIGTERM)


def main() -> None:
    if len(sys.argv) not in (2, 3):
        raise SystemExit(__doc__)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    root = Path(sys.argv[1]).resolve()
    root.mkdir(parents=True, exist_ok=True)
    Story(root, sys.argv[2] if len(sys.argv) == 3 else None).run()


if __name__ == "__main__":
    main()
