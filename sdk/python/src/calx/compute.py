"""`calx-compute`: a buyer's commands, without Java. They take the arguments of `calx compute`."""

import argparse
import csv
import json
import os
import re
import secrets
import sys
from decimal import Decimal
from typing import Any

from calx import (
    _arguments,
    _failures,
    _job_usage,
    _offers,
    _secrets,
    _storage,
    _tenders,
    _trust,
    _volumes,
    arrays,
    colleagues,
    disks,
    disputes,
    instance_commands,
    login,
    providers,
    serving,
)
from calx._error_kinds import InvalidInputError
from calx._output import ROUNDS_AMOUNTS, show
from calx.api import exchange, grid
from calx.client import Client
from calx.errors import ApiError, CalxError
from calx.instances import Instances
from calx.jobs import Jobs
from calx.renting import is_unknown_method, own_quote
from calx.request import R, Request
from calx.ssh import Ssh, copy_between, remote_ends, run_openssh, target_of

# How long a call waits for a venue that is restarting.
_PATIENCE_S = 60
_MAX_LEASES = 1000
_CONTROL = r"[\x00-\x1f\x7f-\x9f]"
_RENT_OPTIONS = ("cpus", "memory_gib", "disk_gib", "provider_id", "needs")
_FORMULA = r"'*[=+\-@\t\r\n]"
_NUMBER = r"[+-]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][+-]?[0-9]+)?"


def main(arguments: list[str] | None = None, program: str = "calx-compute", name: str = "") -> int:
    """Runs a command with the stored login, or the key in `CLIENT_ID` and `CLIENT_SECRET`, and returns its exit code."""
    words = sys.argv[1:] if arguments is None else arguments
    _trust.use_system_store()
    before = ROUNDS_AMOUNTS.set(bool(name))
    try:
        return _failures.report(lambda: _execute(words, program, name), words)
    finally:
        ROUNDS_AMOUNTS.reset(before)


def _execute(words: list[str], program: str, name: str) -> int:
    end = words.index("--") if words[:1] == ["ssh"] and "--" in words else len(words)
    options = _arguments.parse(words[:end], program, name)
    try:
        if options.command == "login":
            print(login.log_in(options.url, options.with_key))
            return 0
        if options.command == "logout":
            print(login.log_out(options.url, options.revoke))
            return 0
        options.url = login.venue_url(options.url or login.default_url())
        client_id, secret = login.key(options.url)
        if client_id is None and options.command not in ("prices", "templates", "ssh-config"):
            raise InvalidInputError(
                f"run {program} login {options.url}, or set CLIENT_ID and CLIENT_SECRET to your API key"
            )
        if options.command == "cp" and (ends := remote_ends(options.paths)):
            return copy_between([Ssh(options.url, end, options.identity, options.job) for end in ends], options.paths)
        if options.command in ("ssh", "ssh-config", "cp"):
            target = target_of(options.paths) if options.command == "cp" else options.lease
            if isinstance(target, str) and options.command != "ssh-config":
                # OpenSSH would bury the reason under its own complaint.
                with Client(options.url, client_id, secret, timeout_s=_PATIENCE_S) as client:
                    instance_commands.lease_of(client, target)
            return run_openssh(options, words[end + 1 :])
        kind = colleagues.SharingClient if vars(options).get("share") else Client
        with kind(options.url, client_id, secret, timeout_s=_PATIENCE_S) as client:
            return _call(client, options)
    except ApiError as error:
        data = error.data if isinstance(error.data, dict) else {}
        subject = f"{options.file}:" if data.get("param") == "file" else data.get("param", "")
        _say(f"{subject} {data.get('reason', error.name)}".strip())
        if error.name == "invalid_credentials" and options.command not in ("login", "logout"):
            has_own_key = "CLIENT_ID" in os.environ
            _say("check CLIENT_ID and CLIENT_SECRET" if has_own_key else f"run {program} login {options.url} again")
        return _failures.exit_code(error)


def _print_jobs(runs: list[grid.JobRun], as_json: bool) -> None:
    for line in [json.dumps({"jobs": runs}, default=str)] if as_json else arrays.table(runs):
        print(re.sub(_CONTROL, " ", line))


def _whoami(client: Client, options: argparse.Namespace) -> None:
    account_id = client.send(exchange.get_account_summaries()).get("id")
    client_id, _ = login.key(options.url)
    if options.json:
        show({"url": options.url, "account_id": account_id, "client_id": client_id}, True)
    else:
        show(f"Account {account_id} at {options.url}, with the key {client_id}", False)


def _print_leases(client: Client) -> None:
    leases = client.send(grid.get_leases(count=_MAX_LEASES))["leases"]
    costs = _if_known(client, grid.get_costs())
    running = costs["leases"] if costs else []
    so_far = {cost["lease_id"]: cost["billed"] + cost["accrued"] for cost in running}
    rows = [{**lease, "cost_so_far": so_far.get(lease["lease_id"], lease["billed"])} for lease in reversed(leases)]
    show({"leases": rows} if rows else "No leases.", False)
    for cost in running:
        if "warning" in cost:
            show(cost["warning"], False)
    if costs and (runways := costs.get("runways")):
        print()
        show({"runways": runways}, False)


def _call(client: Client, options: argparse.Namespace) -> int:
    jobs = Jobs(client, options.url)
    match options.command:
        case "run":
            return _run(client, jobs, options)
        case command if command in instance_commands.COMMANDS:
            instance_commands.call(client, options, lambda lines: _confirm(options, *lines))
        case "volumes":
            _volumes.call(client, options)
        case "disk":
            disks.call(client, options, lambda lines: _confirm(options, *lines))
        case "logs" if isinstance(options.job, str):
            return _logs(jobs, Instances(client).get(options.job).get("job_id", 0), options.follow)
        case "logs":
            return _logs(jobs, options.job, options.follow)
        case "check":
            job = client.send(grid.check_lease(request_id=secrets.token_hex(8), lease_id=options.lease))
            code = _logs(jobs, job["job_id"], True)
            # Another job's message means that outputs are missing, but a check's is its verdict.
            return 0 if jobs.status(job["job_id"])["job"]["state"] == "succeeded" else code
        case "jobs":
            _print_jobs(jobs.runs(options.array), options.json)
        case "job":
            _job_usage.show(client, options.job, options.json)
        case "cancel" if options.array:
            _print_jobs(client.send(grid.cancel_array(array_id=options.job))["jobs"][::-1], options.json)
        case "cancel" if options.json:
            print(json.dumps(client.send(grid.cancel_job(job_id=options.job)), default=str))
        case "cancel":
            _say(arrays.describe(client.send(grid.cancel_job(job_id=options.job))))
        case "outputs":
            return _outputs(jobs, options)
        case "tunnel":
            Ssh(options.url, options.lease, options.identity, options.job, options.rank).connect(client)
        case "forward" | "urls" | "serve" | "services":
            return serving.call(client, options, _say, lambda what: _confirm(options, what))
        case "prices" if not options.prints_json:
            print(_offers.describe(client, options.model))
        case "whoami":
            _whoami(client, options)
        case "list" if options.leases_only and options.lease is None and not options.json:
            _print_leases(client)
        case "bill":
            _bill(client, {"month": options.month} if options.month else {})
        case _:
            show(_result(client, options), options.prints_json)
    return 0


def _result(client: Client, options: argparse.Namespace) -> object:
    match options.command:
        case "share" | "orphans":
            return colleagues.result(client, options, lambda what: _confirm(options, what))
        case "prices":
            return {"prices": client.send(grid.get_prices(model=options.model))}
        case "secrets":
            return _secrets.run(client, options)
        case "providers":
            return providers.run(client, options)
        case "tender":
            return _tenders.run(client, options)
        case "dispute":
            return disputes.run(client, options)
        case "rent":
            demand: dict[str, Any] = {name: vars(options)[name] for name in ("model", "gpus", "tier")}
            demand["hours"] = Decimal(str(options.hours))
            if options.max_price is not None:
                demand["max_price"] = Decimal(str(options.max_price))
            demand |= {name: vars(options)[name] for name in _RENT_OPTIONS if vars(options)[name]}
            quote = own_quote(client, demand)
            if quote.get("for_workload"):
                _say("These hours are on the node of your running workload, which will use them.")
            _confirm(options, _offer(quote))
            demand["max_price"] = quote["price"]
            lease = client.rent(**demand)
            if lease["state"] == "rejected":
                raise CalxError(lease["notes"][-1]["text"])
            return lease
        case "release":
            if fee := client.send(grid.get_lease(lease_id=options.lease))["release_fee"]:
                _confirm(options, f"Releasing lease {options.lease} now costs a fee of {fee}.")
            return client.send(grid.release(lease_id=options.lease))
        case "autostop":
            idle: dict[str, Any] = {"wait_for_work": instance_commands.waits_for_work(options)}
            if isinstance(options.lease, str):
                return client.send(grid.set_instance_autostop(name=options.lease, idle_minutes=options.minutes, **idle))
            return client.send(grid.set_autostop(lease_id=options.lease, idle_minutes=options.minutes or None, **idle))
        case "files":
            return _storage.call(client, options, lambda what: _confirm(options, what))
        case "list" if options.entries:
            return {"entries": _entries(client, options.lease)}
        case _ if options.lease is not None:
            return client.send(grid.get_lease(lease_id=options.lease))
        case _:
            return {
                "leases": client.send(grid.get_leases())["leases"],
                "jobs": client.send(grid.get_jobs())["jobs"],
                "instances": _if_known(client, grid.get_instances()) or [],
                "costs": _if_known(client, grid.get_costs()),
            }


def _entries(client: Client, lease_id: int | None) -> list[grid.DealEntry]:
    if lease_id is None:
        raise InvalidInputError("--entries needs a lease's number")
    page = client.send(grid.get_entries(kind="lease", number=lease_id))
    entries = page["entries"]
    while before_id := page.get("next_before_id"):
        page = client.send(grid.get_entries(kind="lease", number=lease_id, before_id=before_id))
        entries += page["entries"]
    return entries


def _if_known(client: Client, request: Request[R]) -> R | None:
    try:
        return client.send(request)
    except ApiError as error:
        if is_unknown_method(error):
            return None
        raise


def _cell(value: object) -> object:
    """Puts an apostrophe before text that a spreadsheet would compute."""
    if isinstance(value, str) and re.match(_FORMULA, value) and not re.fullmatch(_NUMBER, value):
        return "'" + value
    return value


def _bill(client: Client, query: dict[str, Any]) -> None:
    page = client.send(grid.get_bill(**query))
    rows = page["rows"]
    while "continuation" in page:
        page = client.send(grid.get_bill(continuation=page["continuation"], **query))
        rows += page["rows"]
    if rows:
        writer = csv.DictWriter(sys.stdout, list(rows[0]), lineterminator="\n")
        writer.writeheader()
        writer.writerows({column: _cell(value) for column, value in row.items()} for row in reversed(rows))
    if (costs := _if_known(client, grid.get_costs())) and costs["accrued"]:
        info = client.send(grid.get_info())
        window = f"Usage is billed after its dispute window of {info['dispute_window_s'] // 60} minutes."
        _say(f"{costs['accrued']} {info['currency']} more has accrued. {window}")


def _offer(quote: grid.Quote, is_renewed: bool = False) -> str:
    total = f"{quote['total']} is held now" if is_renewed else f"at most {quote['total']} in all"
    whole = ".\n" + quote["whole_price"]["text"] if "whole_price" in quote else ""
    return f"At {quote['provider']} for {quote['price']} each per hour; {total}{whole}"


def _confirm(options: argparse.Namespace, *terms: str) -> bool:
    for line in "\n".join(terms).split("\n"):
        _say(line)
    if not options.yes:
        print("Go on? [y/N] ", end="", file=sys.stderr, flush=True)
        if sys.stdin.readline().strip().lower() not in ("y", "yes"):
            raise CalxError("nothing was done")
    return True


def _run(client: Client, jobs: Jobs, options: argparse.Namespace) -> int:
    names = [variable for variable in options.env + options.secret if "=" not in variable]
    for name in names:
        if name not in os.environ:
            raise InvalidInputError(f"--env {name}: this shell has no such variable; export it first")
    limits: list[str] = []

    def renew(terms: grid.RenewalTerms) -> bool:
        currency = client.send(grid.get_info())["currency"]
        limits.append(instance_commands.limit(terms["budget"], terms["hours"], currency))
        return True

    def confirm(quote: grid.Quote) -> bool:
        return _confirm(options, *(limits or ["Limit: the job ends with its hours"]), _offer(quote, bool(limits)))

    counts: list[int] = []

    def confirm_queue(plan: grid.BatchPlan) -> bool:
        counts.append(plan["jobs"])
        currency = client.send(grid.get_info())["currency"]
        return "max_total" not in plan or _confirm(options, arrays.terms(plan, currency))

    job = jobs.run(
        options.file,
        lease_id=options.lease,
        hours=None if options.hours is None else Decimal(str(options.hours)),
        env=dict(variable.split("=", 1) for variable in options.env if "=" in variable),
        secrets={name: os.environ[name] for name in names}
        | dict(variable.split("=", 1) for variable in options.secret if "=" in variable),
        confirm=confirm,
        renew=renew,
        budget=options.budget,
        array=options.array,
        rerun_failed=options.rerun_failed,
        wait=options.wait,
        max_price=options.max_price,
        confirm_queue=confirm_queue,
        say=_say,
    )
    job_id, shown = job["job_id"], sys.stdout if options.detach else sys.stderr
    if options.json and options.detach:
        print(json.dumps({"array_id": job_id, "jobs": sum(counts)} if sum(counts) > 1 else job, default=str))
        return 0
    if (members := sum(counts)) > 1:
        print(f"array {job_id} with the jobs {job_id} to {job_id + members - 1}", file=shown)
        if options.detach:
            return 0
        with _failures.leaving(f"array {job_id}", f"job cancel --array {job_id}"):
            code = arrays.follow(jobs, job_id, _say)
        _print_jobs(jobs.runs(job_id, persist=True), options.json)
        return code
    print(f"job {job_id} " + (f"on lease {job['lease_id']}" if job["lease_id"] else "in the queue"), file=shown)
    with _failures.leaving(f"job {job_id}", f"job cancel {job_id}"):
        return 0 if options.detach else _logs(jobs, job_id, True)


def _logs(jobs: Jobs, job_id: int, follow: bool) -> int:
    code = 1
    for item in jobs.logs(job_id, follow):
        if isinstance(item, bytes):
            sys.stdout.buffer.write(item)
            sys.stdout.buffer.flush()
        else:
            _say(arrays.describe(item))
            code = 0 if item["state"] == "succeeded" or not follow else _failures.of_job(item.get("exit_code", 0))
    status = jobs.status(job_id)
    if "note" in status and not status["job"].get("message", "").endswith(status["note"]):
        _say(f"outputs: {status['note']}")
    if "outputs" in status:
        _say(f"calx job download {job_id} FOLDER fetches its outputs")
    if follow and status["is_delivering"]:
        away = "its provider is away; " if status["is_provider_away"] else ""
        _say(f"{away}calx job download {job_id} FOLDER fetches its outputs once they have arrived")
    return code or int(follow and (status["is_delivering"] or "message" in status["job"]))


def _outputs(jobs: Jobs, options: argparse.Namespace) -> int:
    if not options.folder and not options.delete:
        raise InvalidInputError("give a folder, --delete, or both")
    if options.array:
        return arrays.fetch_all(jobs, options.job, options.folder, options.delete, _say)
    arrays.fetch(jobs, options.job, options.folder, options.delete, _say)
    return 0


def _say(text: str) -> None:
    """Another party's text must not steer the terminal."""
    print(re.sub(_CONTROL, " ", text), file=sys.stderr)


if __name__ == "__main__":
    sys.exit(main())
