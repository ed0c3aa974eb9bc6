"""Stock OpenSSH to a lease, through the venue. The venue vouches for the other end, so no host key is checked."""

import argparse
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
from collections.abc import Sequence
from pathlib import Path
from ssl import SSLContext

from calx import _ssh_files
from calx._error_kinds import InvalidInputError
from calx.api import grid
from calx.client import Client
from calx.errors import CalxError
from calx.instances import Instances
from calx.relay import open_stream
from calx.tunnel import TunnelLink, read_ahead


class Ssh:
    """The command lines that reach a lease, or an instance by its name. They need a stored login or an exported key."""

    def __init__(
        self,
        url: str,
        lease_id: int | str,
        identity: str | None = None,
        job_id: int | None = None,
        rank: int | None = None,
    ) -> None:
        self._url = url.rstrip("/")
        self._lease_id = lease_id
        self._job_id = job_id
        self._rank = rank
        self._key = _ssh_files.identity(identity)
        self.host = f"calx-{lease_id}" if job_id is None else f"calx-{lease_id}-{job_id}"

    def config(self) -> str:
        """A section for `~/.ssh/config`. An instance is also known by its bare name, unless that is a host already."""
        name = self._lease_id
        alias = f" {name}" if isinstance(name, str) and self._job_id is None and not _is_configured(name) else ""
        return "\n  ".join([f"Host {self.host}{alias}", *self._options()])

    def command(self, arguments: Sequence[str] = ()) -> list[str]:
        """That of `ssh`, whose arguments are its options and then a remote command."""
        return ["ssh", *(f"-o{option}" for option in self._options()), self.host, *arguments]

    def copy(self, paths: Sequence[str]) -> list[str]:
        """That of `scp`. A path in the lease is `LEASE:PATH`."""
        prefix = f"{self._lease_id}:"
        named = [_on_host(self.host, path) if path.startswith(prefix) else path for path in paths]
        return ["scp", "-rp", *(f"-o{option}" for option in self._options()), "--", *named]

    def proxy_command(self) -> str:
        """The value of OpenSSH's option `ProxyCommand`."""
        # Without -P, a file such as json.py in the user's folder would replace Python's own.
        words = [sys.executable, *(["-P"] if sys.version_info >= (3, 11) else [])]
        words += ["-m", "calx.compute", "tunnel", str(self._lease_id)]
        words += ["--url", self._url, "--identity", str(self._key)]
        words += [] if self._job_id is None else ["--job", str(self._job_id)]
        words += [] if self._rank is None else ["--rank", str(self._rank)]
        return _ssh_files.quote_command(words)

    def _options(self) -> list[str]:
        return [
            "User calx",
            f"IdentityFile {_ssh_files.quote_path(str(self._key))}",
            "IdentitiesOnly yes",
            "StrictHostKeyChecking no",
            "UserKnownHostsFile /dev/null",
            "LogLevel ERROR",
            f"ProxyCommand {self.proxy_command()}",
        ]

    def connect(self, client: Client, ssl: SSLContext | None = None) -> None:
        """Joins standard input and output to the lease's SSH server, as a `ProxyCommand`."""
        public_key = Path(f"{self._key}.pub").read_text(encoding="utf-8")
        target = self._lease_id
        lease_id = target if isinstance(target, int) else Instances(client).running_lease(target)
        if self._job_id is None:
            request = grid.open_ssh(lease_id=lease_id, public_key=public_key, rank=self._rank)
        else:
            request = grid.open_job_ssh(lease_id=lease_id, job_id=self._job_id, public_key=public_key, rank=self._rank)
        ticket = client.send(request)["ticket"]
        try:
            stream = open_stream(self._url, ticket, client.send(grid.get_relay())["port"], ssl)
        except (CalxError, OSError):
            self._connect_by_gateway(ticket, ssl)
            return
        threading.Thread(target=stream.send, args=(lambda count: os.read(0, count),), daemon=True).start()
        if reason := stream.receive(_print):
            raise CalxError(reason)

    def _connect_by_gateway(self, ticket: str, ssl: SSLContext | None) -> None:
        def link() -> TunnelLink:
            return TunnelLink(self._url, ticket, ssl)

        def send() -> None:
            sent, out = 0, link()
            for block in read_ahead(0):
                if out.exchange(sent, block)[0] != 200:
                    break
                sent += len(block)
            out.exchange("end", b"")

        if hasattr(signal, "SIGHUP"):
            # ssh hangs up on its proxy, which would leave the connection counted until the venue misses it.
            signal.signal(signal.SIGHUP, lambda *_: sys.exit(0))
        threading.Thread(target=send, daemon=True).start()
        received, back = 0, link()
        try:
            while (answer := back.exchange(received, None))[0] == 200:
                _print(answer[1])
                received += len(answer[1])
        finally:
            link().exchange("end", b"")
        if answer[1]:
            raise CalxError(answer[1].decode(errors="replace"))


def _is_configured(host: str) -> bool:
    """Asks OpenSSH, which knows the user's includes and patterns, whether the user has a section for this host."""
    try:
        log = subprocess.run(["ssh", "-vG", "--", host], capture_output=True, check=False).stderr
    except OSError:
        return False
    # OpenSSH names the pattern that matched, so only its file shows that a section is ours.
    others = [line for line in log.splitlines() if f"calx-{host}.conf line ".encode() not in line]
    return any(re.search(rb": Applying options for (?!\*$|calx-)", line) for line in others)


def _on_host(host: str, path: str) -> str:
    """`END:PATH` for `scp`, which would drop a bare tilde and so take the working folder for the shell's home."""
    return f"{host}:" + re.sub(r"^~(?=/|$)", "~calx", path.partition(":")[2])


def _print(block: bytes) -> None:
    sys.stdout.buffer.write(block)
    sys.stdout.buffer.flush()


def remote_ends(paths: Sequence[str]) -> list[int | str]:
    """The lease or instance of each path of a copy; empty if any path is local."""
    ends = [found[1] for path in paths if (found := re.match(r"([a-z][a-z0-9-]*|[1-9][0-9]*):", path))]
    return [int(end) if end.isdigit() else end for end in ends] if len(ends) == len(paths) > 1 else []


def copy_between(ends: Sequence[Ssh], paths: Sequence[str]) -> int:
    """Copies through this machine's memory, with an end for each path. Returns the exit code of `scp`."""
    hosted = [_on_host(end.host, path) for end, path in zip(ends, paths, strict=True)]
    return _copy_with_config(ends, "-3rp", hosted)


def _copy_with_config(ends: Sequence[Ssh], flags: str, paths: Sequence[str]) -> int:
    with tempfile.TemporaryDirectory() as folder:
        config = Path(folder, "config")
        config.write_text("".join(f"{end.config()}\n" for end in ends), encoding="utf-8")
        return _ssh_files.call(["scp", flags, "-F", str(config), "--", *paths])


def target_of(paths: Sequence[str]) -> int | str:
    """The one lease, or the name of the one instance, that a copy goes to or comes from."""
    names = {found[1] for path in paths if (found := re.match(r"([a-z][a-z0-9-]*):", path))}
    if not names:
        return lease_of(paths)
    name = names.pop()
    if names or any(re.match(r"[1-9]\d*:", path) for path in paths):
        raise InvalidInputError("a copy goes to or from one instance; write a local path with a colon as ./PATH")
    lease_of([re.sub(f"^{name}:", "1:", path) for path in paths])
    return name


def lease_of(paths: Sequence[str]) -> int:
    """The one lease that a copy goes to or comes from."""
    remote = [path for path in paths if re.match(r"[1-9]\d*:", path)]
    leases = {int(path.partition(":")[0]) for path in remote}
    if len(paths) < 2 or len(leases) != 1 or len(remote) != (1 if paths[-1] in remote else len(paths) - 1):
        raise InvalidInputError("either the sources or the target must be in one lease, such as 17:checkpoints")
    return leases.pop()


def run_openssh(options: argparse.Namespace, rest: list[str]) -> int:
    """Runs the command `ssh`, `ssh-config` or `cp`, and returns its exit code."""
    target = target_of(options.paths) if options.command == "cp" else options.lease
    ssh = Ssh(options.url, target, options.identity, options.job, vars(options).get("rank"))
    match options.command:
        case "ssh-config" if vars(options).get("write"):
            section = ssh.config()
            file = _ssh_files.write(Path.home() / ".ssh", ssh.host, section)
            print(f"Wrote {file}. Connect with: ssh {section.splitlines()[0].split()[-1]}")
            return 0
        case "ssh-config":
            print(ssh.config())
            return 0
        case "cp":
            command = ssh.copy(options.paths)
            if _ssh_files.IS_WINDOWS:
                # Its scp can split options with blanks when it passes them on to ssh.
                return _copy_with_config([ssh], "-rp", command[-len(options.paths) :])
        case _:
            command = ssh.command(options.arguments + rest)
    return _ssh_files.call(command)
