#!/usr/bin/env python3
"""Rotates the keys of the running venue of `calx init`, and has a real Prometheus watch it.

Usage: testing/hosts/one_host.py NEW_FOLDER PROMETHEUS. Calx must be built. It takes some minutes, mostly waiting for alerts.
"""

import base64
import contextlib
import json
import os
import random
import socket
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from three_hosts import ENVIRONMENT, HTTP, IBAN, PASSWORD, one_time_code, step, until

ROOT = Path(__file__).resolve().parents[2]
NAME = "Example Compute Cooperative"
USER = "ada@lab.example"
PORTS = 60
TOTP_STEP_S = 30


def free_ports() -> int:
    """The first of PORTS free ports, below those that the kernel hands out."""
    while True:
        first = random.randrange(10_000, 30_000, 100)
        with contextlib.suppress(OSError), contextlib.ExitStack() as held:
            for port in range(first, first + PORTS):
                held.enter_context(socket.create_server(("127.0.0.1", port)))
            return first


BASE = free_ports()
API, RELAY, BROKER, BY_FILE, BY_RELAY = range(BASE + 55, BASE + 60)


def calx(*arguments: object, fails: bool = False) -> str:
    words = [str(argument) for argument in arguments]
    done = subprocess.run([ROOT / "calx", *words], capture_output=True, text=True, check=False)
    shown = "" if "--json" in words else done.stdout
    print(f"$ calx {' '.join(words)}\n{shown}{done.stderr}", end="", flush=True)
    assert (done.returncode != 0) == fails, f"exit code {done.returncode}"
    return done.stdout + (done.stderr if fails else "")


def operate(*arguments: object) -> Any:
    return json.loads(calx("operate", *arguments, "--dir", "venue", "--json"))


@contextlib.contextmanager
def running(log: str, *command: object) -> Iterator[None]:
    with open(log, "w") as output:
        process = subprocess.Popen([str(word) for word in command], stdout=output, stderr=output)
    try:
        yield
    finally:
        process.terminate()
        process.wait()


@contextlib.contextmanager
def venue(folder: str) -> Iterator[None]:
    with running(f"{folder}.log", ROOT / "calx", "up", folder):
        until(f"{folder} listens", lambda: "listening http" in Path(f"{folder}.log").read_text())
        until("identity answers", lambda: api("public/identity.get_options"))
        yield


def api(method: str, key: dict[str, str] | None = None, **params: object) -> Any:
    body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params}).encode()
    request = urllib.request.Request(f"http://127.0.0.1:{API}/api/v2/{method}", body)
    request.add_header("Content-Type", "application/json")
    if key:
        basic = base64.b64encode(f"{key['client_id']}:{key['client_secret']}".encode()).decode()
        request.add_header("Authorization", f"Basic {basic}")
    with HTTP.open(request) as answer:
        return json.load(answer)["result"]


class Customer:
    """An account with cash, an API key, a user and a bank account."""

    def __init__(self) -> None:
        self.account = operate("account", "open", "--name", NAME)["account"]
        operate("deposit", "--account", self.account, "--amount", 1000)
        self.key = operate("key", "create", "--account", self.account)
        token = operate("user", "invite", "--name", USER, "--role", "admin", "--account", self.account)["token"]
        self.totp = api("public/identity.get_invitation", token=token)["totp_secret"]
        self.code_step = 0
        session = api("public/identity.accept_invitation", token=token, password=PASSWORD, code=self.code())
        api("private/identity.add_bank_account", session, address=IBAN, code=self.code())

    def code(self) -> str:
        """A code works once, so it waits for the next."""
        time.sleep(max(0, (self.code_step + 1) * TOTP_STEP_S + 1 - time.time()))
        code = one_time_code(self.totp)
        self.code_step = int(time.time()) // TOTP_STEP_S
        return code

    def check(self, *later_keys: dict[str, str]) -> None:
        for key in (self.key, *later_keys):
            assert api("private/get_account_summary", key, currency="USD")["balance"] == 1000
        session = api("public/identity.sign_in", username=USER, password=PASSWORD, code=self.code())
        assert IBAN in json.dumps(api("private/identity.get_bank_accounts", session))
        step("the API keys work, and the user signs in and finds the bank account")


def rotate(customer: Customer) -> dict[str, str]:
    """Returns an API key of the new master key."""
    first_keys = [file.read_text().strip() for file in Path("venue/keys").glob("service-*.key")]
    calx("rotate", "venue")
    assert "the overlap lasts" in calx("rotate", "venue", "--retire", "old", fails=True)
    calx("rotate", "venue", "--overlap-minutes", 0)
    later_key = operate("key", "create", "--account", customer.account)
    assert later_key["client_id"].endswith("-2")
    assert "damaged" not in calx("rotate", "venue", "--retire", "old")
    for folder, has_them in (("venue/keys", False), ("old", True)):
        text = "".join(file.read_text() for file in Path(folder).glob("service-*.key"))
        assert first_keys and all((key in text) == has_them for key in first_keys)
    customer.check(later_key)
    return dict(later_key)


def query(port: int, expression: str) -> list[Any]:
    with HTTP.open(f"http://127.0.0.1:{port}/api/v1/query", f"query={expression}".encode()) as answer:
        return list(json.load(answer)["data"]["result"])


def alerts(port: int) -> dict[str, str]:
    return {each["metric"]["alertname"]: each["metric"]["alertstate"] for each in query(port, "ALERTS")}


def prometheus(port: int, config: str) -> contextlib.AbstractContextManager[None]:
    Path(f"{port}.yml").write_text(config)
    options = [f"--config.file={port}.yml", f"--storage.tsdb.path={port}", f"--web.listen-address=127.0.0.1:{port}"]
    return running(f"{port}.log", PROMETHEUS, *options)


def both(what: str, condition: Callable[[int], object]) -> None:
    until(what, lambda: condition(BY_FILE) and condition(BY_RELAY), interval_s=3)


def watch() -> None:
    """One Prometheus reads the list of targets, and one asks the metrics address."""
    Path("alerts.yml").symlink_to(ROOT / "packaging/monitoring/alerts.yml")
    shipped = (ROOT / "packaging/monitoring/prometheus.yml").read_text()
    by_file = shipped.replace("/var/lib/calx/targets.json", str(Path("targets.json").resolve()))
    by_relay = "\n".join(line for line in shipped.splitlines() if "file_sd" not in line and "- files" not in line)
    by_relay = by_relay.replace("# http_sd", "http_sd").replace("venue-metrics:9464", f"127.0.0.1:{RELAY}")
    config = Path("venue/venue.conf")
    before = config.read_text()
    with prometheus(BY_FILE, by_file), prometheus(BY_RELAY, by_relay), socket.socket() as no_broker:
        no_broker.bind(("127.0.0.1", BROKER))
        targets = len(json.loads(Path("targets.json").read_text()))
        both(f"{targets} targets are up", lambda port: len(query(port, "up==1")) == targets)
        calx("status", "venue")
        both("no alert", lambda port: query(port, "calx_status_failing==0") and not alerts(port))

        config.write_text(f'{before}services.kafka {{ servers = ["127.0.0.1:{BROKER}"] }}\n')
        calx("operate", "apply", "--dir", "venue")
        expected = {"CalxServiceProblem": "firing", "CalxStatusFailing": "pending"}
        both(str(expected), lambda port: expected.items() <= alerts(port).items())
        print("all alerts:", alerts(BY_FILE), alerts(BY_RELAY))
        assert "kafka: cannot write" in calx("status", "venue", fails=True)

        config.write_text(before)
        calx("operate", "apply", "--dir", "venue")
        both("the alerts have ended", lambda port: not expected.keys() & alerts(port).keys())
        calx("status", "venue")


def main() -> None:
    calx("init", "venue", "--trial", "--port", BASE, "--http", API)
    with venue("venue"):
        customer = Customer()
        calx("backup", "venue", "--out", "before.zip")
        later_key = rotate(customer)
    with open("venue/venue.conf", "a") as config:
        config.write(f'\ntargets-file = "../targets.json"\nmetrics-address = "127.0.0.1:{RELAY}"\n')
    with venue("venue"):
        customer.check(later_key)
        assert NAME in calx("operate", "account", "list", "--dir", "venue")
        calx("audit", "check", "--store", "venue/services/supervision.db")
        watch()
    calx("restore", "before.zip", "restored")
    with venue("restored"):
        customer.check()
    step("all seen")


if __name__ == "__main__":
    os.environ.update(ENVIRONMENT)
    PROMETHEUS = os.path.abspath(sys.argv[2])
    os.mkdir(sys.argv[1])
    os.chdir(sys.argv[1])
    main()
