"""The commands and options of a buyer's command line."""

import argparse
import functools
import itertools
import re
from collections.abc import Callable, Iterable
from decimal import Decimal
from typing import NoReturn

from calx import (
    _grammar,
    _secrets,
    _ssh_files,
    _tenders,
    _volumes,
    colleagues,
    disks,
    disputes,
    instance_commands,
    providers,
    serving,
)

_BY_NAME = ("logs", "autostop", "renew", "ssh", "ssh-config", "forward", "tunnel")
_WITHOUT_JSON = ("logs", "check", "outputs", "bill", "ssh", "ssh-config", "forward", "cp", "tunnel")


class _Parser(argparse.ArgumentParser):
    """Reports a mistake in one line, with a suggestion."""

    def error(self, message: str) -> NoReturn:
        if choice := re.search(r"invalid choice: '(.*)' \(choose from (.*)\)", message):
            near = _grammar.closest(choice[1], re.findall(r"[\w-]+", choice[2]))
            message = f"'{choice[1]}' is not a command" if message.startswith("argument COMMAND") else message
            message += _grammar.question(near)
        self.exit(2, f"calx: {message}{' See' if message.endswith('?') else '; see'} {self.prog} --help\n")


def parse(words: list[str], program: str, name: str = "") -> argparse.Namespace:
    """Reads a command line, or exits with code 2. `name` is what the user typed in place of the first word."""
    parser, commands = build(program)
    if not words or words[0] not in commands:
        return parser.parse_args(words)
    command = commands[words[0]]
    command.prog = f"{program} {name or words[0]}"
    known = _options(command)
    for word in itertools.takewhile(lambda each: each != "--", words):
        option = word.partition("=")[0]
        if option.startswith("--") and " " not in word and not any(each.startswith(option) for each in known):
            command.error(f"unknown option '{option}'{_grammar.question(_grammar.closest(option, known))}")
    options = command.parse_args(words[1:], argparse.Namespace(command=words[0]))
    # Scripts rely on the aliases that print JSON unasked.
    options.prints_json = not name or vars(options).get("json", False)
    if options.command in ("rent", "tender"):
        _read_machines(options, command)
    return options


def can_run(call: _grammar.Call) -> bool:
    """Whether this client has a command with all of its options."""
    command = build("calx")[1].get(call.words[0])
    return command is not None and set(call.options) <= _options(command)


def _options(command: argparse.ArgumentParser) -> set[str]:
    return set(command._option_string_actions)


def _read_machines(options: argparse.Namespace, command: argparse.ArgumentParser) -> None:
    """Turns `--gpus MODEL:N` or `--cores N` into a model and a number."""
    problem = "name the machines once, such as with --gpus H100:8"
    if (cores := vars(options).get("cores")) is not None:
        if options.gpus is not None:
            command.error(problem)
        options.model, options.gpus = options.model or "CPU", cores
    elif isinstance(options.gpus, str):
        machines = re.fullmatch(r"([\w.-]+)(?::(\d{1,9}))?", options.gpus)
        if options.model or not machines:
            command.error(problem)
        options.model, options.gpus = machines[1], int(machines[2] or 1)
    if options.command == "rent" and None in (options.model, options.gpus):
        command.error(problem)


def _overview(verbs: Iterable[str]) -> str:
    """The short names under the nouns that `calx` has for them."""
    nouns: dict[str, list[str]] = {}
    for verb in verbs:
        name = next(name for name, entry in _grammar.table().items() if entry.get("target") == verb)
        nouns.setdefault(name.split()[0] if " " in name else "account", []).append(verb)
    return "\n".join(f"{noun}:\n  {', '.join(words)}" for noun, words in nouns.items())


@functools.cache
def build(program: str) -> tuple[argparse.ArgumentParser, dict[str, argparse.ArgumentParser]]:
    """The parser, and those of its commands by name."""
    about = "Rent machines, and run jobs on them. These are aliases of the commands that calx --help lists."
    parser = _Parser(prog=program, description=about, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", metavar="COMMAND", required=True)

    def add(name: str, summary: str, *numbers: str) -> Callable[..., argparse.Action]:
        command = commands.add_parser(name, description=summary)
        if name not in _WITHOUT_JSON:
            command.add_argument("--json", action="store_true", help="print the result as JSON")
        command.add_argument("--url", help="the venue (default: $CALX_URL, or that of your login)")
        for number in numbers:
            is_named = name in _BY_NAME and number in ("lease", "job")
            command.add_argument(number, type=instance_commands.target if is_named else int)
        if name in ("run", "rent", "release"):
            command.add_argument("--yes", "-y", action="store_true", help="do not ask")
        if name in ("run", "rent", "start", "serve"):
            command.add_argument("--share", action="store_true", help="let your colleagues enter and end it")
        if name in ("ssh", "ssh-config", "forward", "cp", "tunnel"):
            command.add_argument("--identity", "-i", help="your private SSH key")
            command.add_argument("--job", type=int, help="one of the lease's jobs")
        if name in ("ssh", "tunnel"):
            command.add_argument("--rank", type=int, help="one of the lease's servers")
        return command.add_argument

    login = commands.add_parser("login", description="log in by confirming a code in the browser").add_argument
    login("url")
    login("--with-key", action="store_true", help="ask for an API key instead")
    logout = commands.add_parser("logout", description="remove a login from this machine").add_argument
    logout("url", nargs="?")
    logout("--revoke", action="store_true", help="also revoke its key; what that has started then stops renewing")
    add("whoami", "show the venue, account and key that your commands use")
    _add_commands(add)
    parser.epilog = _overview(commands.choices)
    for each in commands.choices.values():
        # `_failures.report` reads it, since parsing can fail too.
        each.add_argument("--debug", action="store_true", help=argparse.SUPPRESS)
    return parser, dict(commands.choices)


def _add_commands(add: Callable[..., Callable[..., argparse.Action]]) -> None:
    instance_commands.add_commands(add)
    disks.add_command(add)
    run = add("run", "run a job file, stream its output, and exit with its exit code")
    run("file")
    run("--lease", type=int, help="run on this lease instead of renting the file's resources")
    run("--hours", type=float, help="rent the file's resources for at most this long")
    run("--env", action="append", default=[], help="NAME=VALUE, or the NAME of a secret")
    run("--secret", action="append", default=[], help="the NAME of a secret, or NAME=VALUE")
    run("--budget", type=instance_commands.amount, help="renew up to this cost (default without hours: a week's rent)")
    run("--array", "--num-jobs", action="append", default=[], help="so many jobs, or NAME=A,B for each combination")
    run("--rerun-failed", type=int, metavar="ARRAY", help="run only this earlier array's failed and cancelled jobs")
    run("--wait", "--retry-until-up", action="store_true", help="wait for machines, at no cost, if none are free")
    run("--max-price", type=instance_commands.amount, help="highest price of a GPU-hour or core-hour")
    run("--detach", action="store_true", help="return once the job is submitted")
    add("logs", "print a job's output", "job")("--follow", "-f", action="store_true", help="stream until the job ends")
    outputs = add("outputs", "download or delete a job's outputs", "job")
    outputs("folder", nargs="?")
    outputs("--array", action="store_true", help="those of the whole array that it starts, each in FOLDER/INDEX")
    outputs("--delete", action="store_true", help="then delete them at the venue and the provider")
    add("cancel", "cancel a job", "job")("--array", action="store_true", help="and all of the array that it starts")
    add("jobs", "list your latest jobs, or an array's, with their times and costs")("array", type=int, nargs="?")
    add("job", "show a job with its use of GPUs, power, CPU and memory", "job")
    add("prices", "list what is offered, as JSON")("--model", help="only this model")
    rent = add("rent", "show the total of the cheapest match, ask, and reserve it")
    rent("--model", help=argparse.SUPPRESS)
    rent("--gpus", metavar="MODEL:N", type=instance_commands.target, help="GPUs, such as H100:8")
    rent("--cores", type=int, help="CPU cores, in place of GPUs")
    rent("--hours", type=float, required=True)
    rent("--tier", default="standard", type=str.lower, choices=("spot", "standard", "guaranteed"))
    rent("--max-price", type=float)
    rent("--cpus", type=_at_least, help="at least so many cores in all")
    rent("--memory", dest="memory_gib", type=_at_least, help="at least so many GiB of memory in all")
    rent("--needs", action="extend", type=instance_commands.needs, help=instance_commands.NEEDS_HELP)
    rent("--disk-size", dest="disk_gib", type=_at_least, help="at least so many GiB of disk in all")
    rent("--provider", dest="provider_id", type=int, help="only this provider, admitted or not")
    providers.add_options(add("providers", "list providers and their record as JSON, and name or exclude some"))
    listing = add("list", "list your latest leases and jobs, or show one lease, as JSON")
    listing("lease", type=int, nargs="?")
    listing("--leases-only", action="store_true", help="print a table of the leases")
    listing("--entries", action="store_true", help="show the lease's journal")
    add("release", "end a lease and its jobs", "lease")
    disputes.add_options(add("dispute", "dispute usage that is not yet paid, or the fee of a release", "lease"))
    idle = "release a lease, or stop an instance, after so many idle minutes; 0 keeps it"
    instance_commands.add_wait_for(add("autostop", idle, "lease", "minutes"))
    add("check", "repeat the benchmark on a lease", "lease")
    _volumes.add_command(add)
    files = add("files", "show what you store at the venue, as JSON")
    files("--delete-uploads", action="store_true", help="first delete the uploaded folders that no open job needs")
    files("--max-gb", type=int, metavar="GB", help="pay for up to this much above the free quota")
    files("--yes", "-y", action="store_true", help="do not ask")
    add("bill", "print a month's bill as CSV in the FOCUS 1.2 format")("--month")
    add("ssh", "log in to a lease; options of ssh and a command follow --", "lease")("arguments", nargs="*")
    config = add("ssh-config", "print a section for ~/.ssh/config", "lease")
    config("--write", action="store_true", help="add it to that file instead, or bring it up to date there")
    forward = add("forward", "make a port of a lease's job a port of this machine", "lease", "port")
    forward("--local-port", type=int, help="the port on this machine")
    serving.add_commands(add)
    colleagues.add_commands(add)
    _secrets.add_options(add("secrets", "list your stored secrets as JSON, after setting or deleting one"))
    add("cp", "copy to or from LEASE:PATH with scp")("paths", nargs="+", type=_ssh_files.mark_drive)
    add("tunnel", "join standard input and output to a lease's SSH server", "lease")
    _tenders.add_options(add("tender", "list, post or cancel tenders for firm contracts, as JSON"))


def _at_least(text: str) -> Decimal:
    if not (number := re.fullmatch(r"(?i)(\d{1,9}(?:\.\d{1,6})?)(?:Gi?B)?\+?", text)):
        raise argparse.ArgumentTypeError("must be a number such as 32 or 32+")
    return Decimal(number[1])
