"""The commands of `calx-compute` that reach ports and serve models."""

import argparse
import json
import subprocess
from collections.abc import Callable
from typing import Any

from calx.api import grid
from calx.client import Client
from calx.errors import CalxError
from calx.forward import Forward
from calx.instance_commands import lease_of
from calx.ssh import Ssh

_MAX_PORT = 65_535


def add_commands(add: Callable[..., Callable[..., argparse.Action]]) -> None:
    """Declares the commands with `add`, which takes a name and a summary, and returns the adder of arguments."""
    urls = add("urls", "list the URLs of your jobs' ports with their tokens, as JSON")
    urls("name", nargs="?", help="a job's number, or the name of a job, an instance or a service")
    urls("--rotate", action="store_true", help="replace its token, which also signs out browsers")


def call(client: Client, options: argparse.Namespace, say: Callable[[str], None]) -> int:
    """Runs a command, and returns its exit code."""
    if options.command == "forward":
        return _forward(client, options, say)
    print(json.dumps({"endpoints": _urls(client, options.name, options.rotate)}, indent=2))
    return 0


def _urls(client: Client, name: str | None, rotate: bool) -> list[grid.EndpointView]:
    if rotate and not name:
        raise CalxError("--rotate needs a name")
    which: dict[str, Any] = {} if not name else {"job_id": int(name)} if name.isdecimal() else {"name": name}
    endpoints = client.send((grid.rotate_endpoint_token if rotate else grid.get_endpoints)(**which))
    if name and not endpoints:
        raise CalxError(f"you have no running job, instance or service {name} with ports")
    return endpoints


def _forward(client: Client, options: argparse.Namespace, say: Callable[[str], None]) -> int:
    local = options.port if options.local_port is None else options.local_port
    if not all(1 <= port <= _MAX_PORT for port in (local, options.port)):
        raise CalxError(f"a port is from 1 to {_MAX_PORT}")

    def ssh() -> int:
        arguments = ["-N", "-oExitOnForwardFailure yes", f"-L{local}:localhost:{options.port}"]
        return subprocess.call(Ssh(options.url, options.lease, options.identity, options.job).command(arguments))

    return Forward(client, options.url, lease_of(client, options.lease), options.port, options.job, say).run(local, ssh)
