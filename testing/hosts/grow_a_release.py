#!/usr/bin/env python3
"""Takes a venue of release 038e8265, with its customers, to three hosts in network namespaces, and destroys the first.

Usage: testing/hosts/grow_a_release.py FOLDER PREVIOUS [STAGE...]
PREVIOUS is a built checkout of that release.
Without stages it runs them all, and then `stop`.
Named stages leave the venue running, so a failed one can be repeated. The logs stay in FOLDER.
For `calx chaos --hosts` alone, give this checkout as PREVIOUS and the stages: wire open_venue move grow chaos stop

It needs root, moto_server, and: apt-get install --no-install-recommends bubblewrap curl iproute2 iptables nginx \
openssh-client openssh-server postgresql tcpdump wireguard-go wireguard-tools
"""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any

from network import DATA, DATABASE_PASSWORD, EDGE, HOSTS, HTTP_PORT, Machine, Network, address, run, start
from three_hosts import CALX, ENVIRONMENT, HTTP, IBAN, PASSWORD, NotYetError, one_time_code, simulated_gpus, step, until

BEFORE = ("wire", "open_venue", "rent", "borrow")
STAGES = (*BEFORE, "upgrade", "move", "grow", "serve", "lose", "replace", "listen", "bill", "back_up", "chaos")
MAX_COMMANDS = 8
MAX_OUTAGE_S = 60
DEPOSIT = 5_000
LOAN = 100
# A core costs 3.60 an hour.
PRICE_PER_S = Decimal("0.001")
# The log has a label's bytes in reverse.
LABEL = "zq7xx7qz"
FINISHED, RUNNING, SERVING = 1, 2, 3
JOBS = {
    FINISHED: "command: echo early > out.txt\noutputs: [out.txt]",
    RUNNING: "command: until [ -e stop ]; do sleep 1; done; echo late > out.txt\noutputs: [out.txt]",
    SERVING: "command: echo served > index.html; exec busybox httpd -f -p 8000\nports: 8000",
}


class Story:
    def __init__(self, root: Path, previous: Path) -> None:
        self.root = root
        self.previous = str(previous / "calx")
        self.network = Network(root)
        self.first, self.second, self.third, self.spare, self.edge = (
            Machine(self.network, *each)
            for each in ((1, "first"), (2, "second"), (3, "third"), (1, "spare"), (EDGE, "agent"))
        )
        self.file = root / "story.json"
        self.state: dict[str, Any] = json.loads(self.file.read_text()) if self.file.exists() else {"commands": []}

    def call(self, customer: str, method: str, **params: object) -> Any:
        return self.edge.call(f"private/{method}", self.state[customer], **params)

    def insist(self, customer: str, method: str, **params: object) -> Any:
        return until(f"{customer}: {method}", lambda: [self.call(customer, method, **params)], 1)[0]

    def compute(self, *words: object, program: str = CALX) -> str:
        key = self.state["alice"]
        login = {"CALX_URL": self.edge.url, "CLIENT_ID": key["client_id"], "CLIENT_SECRET": key["client_secret"]}
        return self.edge.calx("compute", *words, program=program, **login)

    def job(self, number: int) -> Any:
        return self.call("alice", "grid.get_job", job_id=number)["job"]

    def lease(self, job: int) -> Any:
        return self.call("alice", "grid.get_lease", lease_id=self.job(job)["lease_id"])

    def submit(self, number: int, state: str, program: str) -> None:
        file = self.root / f"job-{number}.yaml"
        file.write_text(f"name: job-{number}\nresources: {{cores: 1, hours: 6}}\n{JOBS[number]}\n")
        submit = ["run", file, "--yes", "--detach"]
        until(f"job {number} is submitted", lambda: [self.compute(*submit, program=program)], 5)
        until(f"job {number}: {state}", lambda: self.job(number)["state"] == state, 1)

    def has_output(self, job: int, text: str) -> bool:
        self.compute("outputs", job, self.root / "outputs")
        return (self.root / "outputs/out.txt").read_text() == text + "\n"

    def ssh(self, job: int, *command: str) -> str:
        return self.compute("ssh", self.job(job)["lease_id"], "-i", self.root / "ssh", "--", *command)

    def is_served(self) -> bool:
        endpoint = self.state["endpoint"]
        url = f"{self.edge.url}/relay/to/{endpoint['api_url'].rpartition('/')[2]}/index.html"
        with HTTP.open(urllib.request.Request(url, headers={"Calx-Token": endpoint["token"]}), timeout=30) as answer:
            return bool(answer.read() == b"served\n")

    def sign_in(self, machine: Machine) -> None:
        def attempt() -> Any:
            # A code works once, and a sign-in that has timed out may have used it.
            until("alice has a new code", lambda: time.time() // 30 > self.state["code_step"])
            self.state["code_step"] = time.time() // 30
            credentials = {"username": "alice", "password": PASSWORD, "code": one_time_code(self.state["secret"])}
            return machine.call("public/identity.sign_in", **credentials)

        until("identity answers", lambda: machine.call("private/identity.get_bank_accounts", self.state["alice"]))
        self.state["session"] = until("alice has signed in", attempt)

    def trade(self, machine: Machine) -> None:
        """A client's order id makes a repeat harmless."""
        state = self.state
        lots = until("her position is known", lambda: machine.position(state["session"], state["future"]) + 1)
        order = {"instrument_name": state["future"], "amount": 1, "price": 2.5, "label": LABEL}
        order["client_order_id"] = f"lot-{lots}"
        until("bob offers a lot", lambda: machine.call("private/sell", state["bob"], **order))
        until("alice buys it", lambda: machine.call("private/buy", state["session"], **order))
        until(f"she has {lots}", lambda: machine.position(state["session"], state["future"]) == lots)

    def start_agent(self, program: str) -> None:
        words = [program, "provider", "run", "--dir", self.edge.folder, "--vacate"]
        self.state["agent"] = start(self.edge.output, *words).pid

    def stop_agent(self, number: signal.Signals = signal.SIGTERM) -> None:
        """A killed agent leaves its jobs to the next."""
        if pid := self.state.pop("agent", 0):
            with suppress(ProcessLookupError):
                os.kill(pid, number)
            until("the agent has stopped", lambda: str(pid) not in self.network.pids(EDGE))

    def wire(self) -> None:
        network = self.network
        network.create_certificate()
        self.edge.calx("host", "wireguard", network.tunnel, "--hosts", ",".join(map(address, (*HOSTS, DATA))))
        for machine in HOSTS:
            network.add(machine)
        network.start_proxy(1)
        network.start_data()
        network.start_balancer()
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.root / "ssh")

    def open_venue(self) -> None:
        first, state = self.first, self.state

        def operate(*words: object) -> str:
            return first.calx("operate", *words, "--json", "--dir", first.folder, program=self.previous)

        ports = ["--http", HTTP_PORT, "--port", 9000]
        first.calx("init", first.folder, "--hours", "always", *ports, program=self.previous)
        config = first.folder / "venue.conf"
        config.write_text(config.read_text().replace("trial = false", "trial = true"))
        first.up(self.previous)
        until("the old release runs", first.starts)
        operate("fixing", "--product", "H100", "--price", "2.50")
        for account, name in enumerate(("alice", "bob", "carol"), 1):
            operate("account", "open", "--name", name)
            operate("deposit", "--account", account, "--amount", DEPOSIT)
            state[name] = json.loads(operate("key", "create", "--account", account, "--scopes", "read,trade,provider"))
        operate("bank-account", "add", "--account", 1, "--now", "--address", IBAN)
        token = json.loads(operate("user", "invite", "--name", "alice", "--role", "trader", "--account", 1))["token"]
        state["secret"] = first.call("public/identity.get_invitation", token=token)["totp_secret"]
        acceptance = {"token": token, "password": PASSWORD, "code": one_time_code(state["secret"])}
        state["session"] = first.call("public/identity.accept_invitation", **acceptance)
        state["code_step"] = time.time() // 30
        wanted = {"currency": "H100", "kind": "future"}
        futures = until("futures are listed", lambda: first.call("public/get_instruments", **wanted)[1:])
        state["future"] = futures[0]["instrument_name"]
        self.trade(self.edge)

    def rent(self) -> None:
        """Carol rents out two cores of this machine."""
        token = self.insist("carol", "grid.create_join_token")["token"]
        join = ["--dir", self.edge.folder, "--url", self.edge.url, "--token", token, "--cores", 2, "--price", "3.60"]
        self.edge.calx("provider", "join", *join, program=self.previous)
        self.start_agent(self.previous)
        self.submit(FINISHED, "succeeded", self.previous)
        self.submit(RUNNING, "running", self.previous)

    def borrow(self) -> None:
        """Cores have no titles, so she pledges simulated GPUs to bob."""
        run(*simulated_gpus(self.previous), self.edge.url, self.insist("carol", "grid.create_join_token")["token"])
        finance = self.edge.call("public/finance.get_info")["agent_id"]
        for customer in ("bob", "carol"):
            self.insist(customer, "calx.set_allowance", agent_id=finance, currency="USD", amount=DEPOSIT)
        self.insist("carol", "finance.register_titles", **self.insist("carol", "grid.get_title_statement"))
        terms = {"model": "H100", "gpus": 8, "commitment": LOAN, "rate": 0.1, "months": 12, "running_cost": 0}
        loan = self.insist("carol", "finance.request_loan", request_id="loan", terms=terms | {"covenants": []})["id"]
        self.insist("bob", "finance.fund_loan", request_id="fund", id=loan)
        self.insist("carol", "finance.draw", request_id="draw", id=loan, amount=LOAN)

    def upgrade(self) -> None:
        print(self.first.calx("upgrade", self.first.folder), end="")
        self.state["commands"] += ["upgrade"]

    def move(self) -> None:
        places = ["--database", f"postgresql://calx@10.77.0.{DATA}/postgres", "--files", "s3://files/venue"]
        keys = {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test", "PGPASSWORD": DATABASE_PASSWORD}
        endpoint = f"http://10.77.0.{DATA}:9000"
        print(self.first.calx("move", self.first.folder, *places, AWS_ENDPOINT_URL=endpoint, **keys), end="")
        self.state["commands"] += ["move"]

    def grow(self) -> None:
        for host in (self.second, self.third):
            if not host.folder.exists():
                host.accept(self.first.calx("host", "invite", self.first.folder))
                self.state["commands"] += ["host invite", "host join", "up"]
        before = 1 + self.state["commands"].count("upgrade")
        until("three hosts run", lambda: self.first.starts() > before and self.second.starts() and self.third.starts())
        # No other host gets the operator's key, so the operator brings a copy.
        shutil.copy(self.first.folder / "keys/operator.pem", self.third.folder / "keys")
        for machine in HOSTS[1:]:
            self.network.start_proxy(machine)
        assert len(self.state["commands"]) <= MAX_COMMANDS
        step("that took: " + ", ".join(self.state["commands"]))
        print(until("calx status succeeds", lambda: self.third.calx("status", self.third.folder), 10), end="")

    def serve(self) -> None:
        """The provider upgrades, too: the old release had no URLs."""
        self.stop_agent(signal.SIGKILL)
        self.start_agent(CALX)
        self.submit(SERVING, "running", CALX)
        self.state["endpoint"] = self.insist("alice", "grid.get_endpoints", job_id=SERVING)[0]
        until("its URL answers", self.is_served)
        until("SSH works", lambda: self.ssh(SERVING, "cat", "index.html") == "served\n", 5)

    def lose(self) -> None:
        def customers() -> None:
            self.sign_in(self.edge)
            self.trade(self.edge)
            until("she withdraws", lambda: self.call("session", "withdraw", currency="USD", address=IBAN, amount=100))

        def compute(subject: str, attempt: Callable[[], bool]) -> Callable[[], None]:
            def work() -> None:
                until(f"the compute market answers before: {subject}", lambda: self.job(RUNNING), 1)
                until(subject, attempt, 1)

            return work

        self.network.destroy(1)
        if self.first.folder.exists():
            shutil.rmtree(self.first.folder)
        lost_s = time.time()
        step("the first host and its disk are destroyed")

        def is_metered() -> bool:
            used_s.append(self.lease(SERVING)["used_s"])
            return used_s[-1] > used_s[0]

        used_s: list[int] = []
        tasks = [
            customers,
            compute("she fetches outputs", lambda: self.has_output(FINISHED, "early")),
            compute("SSH works", lambda: self.ssh(SERVING, "cat", "index.html") == "served\n"),
            compute("the URL answers", self.is_served),
            compute("the agent reports", is_metered),
        ]
        with ThreadPoolExecutor(len(tasks)) as threads:
            list(threads.map(lambda task: task(), tasks))
        outage_s = time.time() - lost_s
        assert outage_s < MAX_OUTAGE_S, f"it took {outage_s:.0f} s"

    def replace(self) -> None:
        if not self.spare.folder.exists():
            self.network.destroy(1)
            self.network.add(1)
            self.spare.accept(self.third.calx("host", "replace", self.third.folder, 0))
        until("the new first host runs", self.spare.starts)
        self.network.start_proxy(1)
        assert self.second.starts() == self.third.starts() == 1, "a host has restarted"
        self.trade(self.spare)
        assert "100.00" in self.third.calx("operate", "withdrawals", "--dir", self.third.folder)

    def listen(self) -> None:
        """The third host has no services, so both cross a link. The controls show that the search would find them."""
        capture = self.network.capture
        with capture(EDGE, "bridge0") as links, capture(3, "calx0") as tunnel, capture(3, "lo") as behind_proxy:
            self.sign_in(self.third)
            self.trade(self.third)
        secrets = {"password": PASSWORD, "order": LABEL}
        found = [
            {name for name, text in secrets.items() if text.encode() in file.read_bytes()}
            for file in (links, tunnel, behind_proxy)
        ]
        step(f"on the links {found[0] or 'nothing'}, inside the tunnel {found[1]}, behind the proxy {found[2]}")
        assert found == [set(), {"order"}, {"order", "password"}]
        for packets in (f"host {address(3)} and tcp port 443", f"host {address(3)} and host {address(2)} and udp"):
            assert run("tcpdump", "-Z", "root", "-n", "-c", 1, "-r", links, packets), f"the capture lacks {packets}"

    def bill(self) -> None:
        """The job of the old release ends, and every second is paid once."""
        if self.job(RUNNING)["state"] == "running":
            # The job's end cuts the login.
            with suppress(NotYetError):
                self.ssh(RUNNING, "touch", "stop")
        until("the first job has succeeded", lambda: self.job(RUNNING)["state"] == "succeeded", 1)
        assert self.job(RUNNING)["attempt"] == 1
        until("she fetches its outputs", lambda: self.has_output(RUNNING, "late"), 5)

        def settle(job: int) -> Any:
            lease = self.lease(job)
            if method := {"running": "grid.release", "ended": "grid.accept_usage"}.get(lease["state"]):
                self.call("alice", method, lease_id=lease["lease_id"])
            return lease["state"] == "settled" and lease

        leases = [until(f"the lease of job {job} is settled", partial(settle, job), 1) for job in JOBS]
        for lease in leases:
            lasted_s = lease["end_s"] - lease["start_s"]
            step(f"a lease of {lasted_s} s is billed {lease['billed']} for {lease['used_s']} s")
            assert lease["used_s"] <= lasted_s and Decimal(str(lease["billed"])) == lease["used_s"] * PRICE_PER_S
        used_s = sum(lease["used_s"] for lease in leases)
        assert sum(int(row["x_UnitSeconds"]) for row in self.call("alice", "grid.get_bill")["rows"]) == used_s
        balance = self.call("carol", "get_account_summary", currency="USD")["balance"]
        assert Decimal(str(balance)) == DEPOSIT + LOAN + used_s * PRICE_PER_S, balance
        assert self.call("carol", "finance.get_loans")[0]["loan"]["outstanding"] == LOAN
        self.stop_agent()

    def back_up(self) -> None:
        file = self.root / "second.zip"
        self.second.calx("backup", self.second.folder, "--out", file)
        print(self.second.calx("backup", "verify", file), end="")

    def chaos(self) -> None:
        hosts = (self.third, self.second, self.spare if self.spare.folder.exists() else self.first)
        folders, urls = ",".join(str(host.folder) for host in hosts), ",".join(host.url for host in hosts)
        command = [*self.third.prefix, CALX, "chaos", "--hosts", folders, "--url", urls, "--kills", "1"]
        subprocess.run(command, env=ENVIRONMENT, check=True)
        for log in self.root.glob("*/log/node-*.log"):
            assert "DriverTimeout" not in log.read_text(), f"a pause has ended the node of {log}"

    def stop(self) -> None:
        self.stop_agent()
        for machine in (*HOSTS, DATA, EDGE):
            self.network.destroy(machine)
        for remains in self.state.get("memory", []):
            shutil.rmtree(remains, ignore_errors=True)

    def play(self, stage: str) -> None:
        step(f"== {stage}")
        try:
            getattr(self, stage)()
        finally:
            self.state["memory"] = sorted({*self.state.get("memory", []), *self.network.shared_memory()})
            self.file.write_text(json.dumps(self.state))


def main() -> None:
    stages = sys.argv[3:]
    if len(sys.argv) < 3 or not set(stages) <= {*STAGES, "stop"}:
        raise SystemExit(f"{__doc__}\nStages: {' '.join(STAGES)} stop")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    root, previous = (Path(argument).resolve() for argument in sys.argv[1:3])
    root.mkdir(parents=True, exist_ok=bool(stages))
    for name in [name for name in ENVIRONMENT if name.lower().endswith("_proxy")]:
        del ENVIRONMENT[name]
    os.environ["SSL_CERT_FILE"] = str(root / "venue.pem")
    trust = "-Djavax.net.ssl.trustStore"
    ENVIRONMENT["CALX_JAVA_OPTS"] += f" {trust}={root / 'trust.p12'} {trust}Password=public"
    # Debian 12 installs wireguard-go under the second name. wg-quick uses it only if the kernel has no module.
    ENVIRONMENT["WG_QUICK_USERSPACE_IMPLEMENTATION"] = shutil.which("wireguard-go") or "wireguard"
    story = Story(root, previous)
    story.network.enter_edge()
    try:
        for stage in stages or STAGES:
            story.play(stage)
        step("passed")
    finally:
        if not stages:
            story.play("stop")


if __name__ == "__main__":
    main()
