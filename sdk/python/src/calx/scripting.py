"""Jobs and volumes for Python programs, without a job file or the command line."""

import argparse
import codecs
import os
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from os import PathLike
from pathlib import Path
from typing import Any, Literal, TypedDict, cast

from typing_extensions import Self

from calx import _arguments, _volumes, arrays, login
from calx._error_kinds import InvalidInputError
from calx.api import grid
from calx.client import Client
from calx.errors import CalxError
from calx.jobs import FINAL_STATES, Jobs

Number = Decimal | float | str
LocalPath = str | PathLike[str]

# How long a call waits for a venue that is restarting.
_PATIENCE_S = 60


class JobFailed(CalxError):
    """A job has ended without success, or without its outputs. `job` has its state and exit code."""

    def __init__(self, job: grid.JobView, note: str = "") -> None:
        super().__init__(arrays.describe(job) + note)
        self.job = job


class VolumeFile(TypedDict):
    """A file or a link in a volume."""

    path: str
    bytes: int
    modified_s: int


@dataclass(frozen=True)
class Volume:
    """A folder that outlives jobs. The first upload or job that writes it creates it."""

    compute: "Compute"
    name: str

    def put(self, source: LocalPath, path: str = "", *, mirror: bool = False) -> int:
        """Uploads a file or a folder's content, and returns the new version. `mirror` removes what the source lacks."""
        if not os.fspath(source):
            raise InvalidInputError("the source is empty; the current folder is .")
        result, _ = _volumes._put(self.compute.client, self._options(put=Path(source), path=path, mirror=mirror))
        return int(cast("dict[str, Any]", result)["version"])

    def get(self, folder: LocalPath, path: str = "", *, version: int | None = None) -> None:
        """Downloads the volume, or one of its files or folders, into a local folder."""
        _volumes._read(self.compute.client, self._options(get=Path(folder), path=path, at=version))

    def files(self, path: str = "", *, version: int | None = None) -> list[VolumeFile]:
        """Lists the files at or below a path."""
        result, _ = _volumes._read(self.compute.client, self._options(path=path, at=version))
        return cast("dict[str, list[VolumeFile]]", result)["files"]

    def set_shared(self, shared: bool = True) -> None:
        """Lets jobs and uploads write it side by side, or one at a time. Sharing creates a new volume."""
        self.compute.client.send(grid.set_volume(name=self.name, concurrent=shared))

    def delete_file(self, path: str) -> None:
        """Saves the next version without a file, or without a folder and its contents."""
        _volumes._remove(self.compute.client, self._options(remove=path))

    def delete(self) -> None:
        """Deletes the volume with all its versions."""
        self.compute.client.send(grid.delete_volume(name=self.name))

    def _options(self, **given: object) -> argparse.Namespace:
        """Those of `calx volume`, whose code does the work."""
        options = argparse.Namespace(name=self.name, url=self.compute.url, **given)
        defaults = _arguments.build("calx")[1]["volumes"].parse_args([])
        return argparse.Namespace(**vars(defaults) | vars(options))


@dataclass(frozen=True)
class Job:
    """A submitted job. It goes on if the program ends."""

    compute: "Compute"
    id: int

    def status(self) -> grid.JobView:
        """Its state now."""
        return self._jobs().status(self.id)["job"]

    def logs(self, follow: bool = True) -> Iterator[str]:
        """Yields its output in pieces, from the start. With `follow`, it goes on until the job has ended."""
        pieces = (item for item in self._jobs().logs(self.id, follow) if isinstance(item, bytes))
        return codecs.iterdecode(pieces, "utf-8", "replace")

    def wait(self, *, echo: bool = False) -> grid.JobView:
        """Waits for its end and its outputs, and raises `JobFailed` unless both are well. `echo` prints its output."""
        for text in self.logs():
            if echo:
                print(text, end="", flush=True)
        status = self._jobs().delivered(self.id)
        job = status["job"]
        if job["state"] != "succeeded" or "message" in job:
            raise JobFailed(job)
        if status["is_delivering"]:
            raise JobFailed(job, "; its outputs wait at its provider")
        return job

    def download(self, folder: LocalPath) -> None:
        """Unpacks its outputs into a folder; while it runs, its latest checkpoint."""
        status = self._jobs().outputs(self.id, folder)
        if status["is_delivering"] and status["job"]["state"] in FINAL_STATES:
            raise CalxError(f"more of job {self.id} waits at its provider; fetch it again later")
        if "note" in status:
            _say(status["note"])

    def usage(self) -> grid.JobUsage:
        """Its use of GPUs, power, CPU and memory."""
        return self.compute.client.send(grid.get_job_usage(job_id=self.id))

    def cancel(self) -> None:
        """Ends it, or takes it out of the queue."""
        self.compute.client.send(grid.cancel_job(job_id=self.id))

    def _jobs(self) -> Jobs:
        return Jobs(self.compute.client, self.compute.url)


class Compute:
    """A buyer's account at a venue. What is not given comes from the environment or `calx login`, as for `calx`."""

    def __init__(self, url: str | None = None, client_id: str | None = None, client_secret: str | None = None) -> None:
        self.url = login.venue_url(url or login.default_url())
        if client_id is None:
            client_id, client_secret = login.key(self.url)
        if client_id is None:
            raise InvalidInputError(f"run calx login {self.url}, or set CLIENT_ID and CLIENT_SECRET to your API key")
        self.client = Client(self.url, client_id, client_secret, timeout_s=_PATIENCE_S)

    def run(
        self,
        command: str,
        *,
        gpus: str | None = None,
        cores: int | None = None,
        nodes: int | None = None,
        tier: Literal["spot", "standard", "guaranteed"] | None = None,
        hours: Number | None = None,
        budget: Number | None = None,
        max_price: Number | None = None,
        lease_id: int | None = None,
        queue: bool = False,
        name: str | None = None,
        image: str | None = None,
        folder: LocalPath | None = None,
        env: Mapping[str, str] | None = None,
        secrets: Mapping[str, str] | None = None,
        volumes: Mapping[str, Volume | str] | None = None,
        outputs: Sequence[str] = (),
        resources: Mapping[str, object] | None = None,
        more: Mapping[str, object] | None = None,
    ) -> Job:
        """Rents machines without asking, submits a shell command, and returns at once.

        `gpus` is such as `"H100:8"`. `hours`, `budget` or `lease_id` must limit the cost. With `queue`, the job waits
        if no machines are free. The other arguments are a job file's keys, and `resources` and `more` take the rest.
        """
        if hours is None and budget is None and lease_id is None:
            raise InvalidInputError("limit the job's cost with hours or budget, or give a lease_id")
        model, has_count, count = str(gpus or "").partition(":")
        machines = {"model": model or None, "gpus": count if has_count else None, "cores": cores, "tier": tier}
        keys = {
            "name": name,
            "resources": _merge(machines, resources) or None,
            "nodes": nodes,
            "image": image,
            "folder": None if folder is None else os.fspath(folder),
            "command": command,
            "volumes": {path: getattr(each, "name", each) for path, each in (volumes or {}).items()} or None,
            "outputs": [outputs] if isinstance(outputs, str) else list(outputs) or None,
        }
        job = Jobs(self.client, self.url).run(
            _merge(keys, more),
            lease_id=lease_id,
            hours=_decimal("hours", hours),
            budget=_decimal("budget", budget),
            max_price=_decimal("max_price", max_price),
            wait=queue,
            env=env,
            secrets=secrets,
            say=_say,
        )
        return Job(self, job["job_id"])

    def job(self, job_id: int) -> Job:
        """A job that was submitted earlier."""
        return Job(self, job_id)

    def volume(self, name: str) -> Volume:
        """A volume, which need not exist yet."""
        return Volume(self, name)

    def close(self) -> None:
        """Closes the connections. Jobs go on."""
        self.client.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _merge(named: Mapping[str, object], rest: Mapping[str, object] | None) -> dict[str, object]:
    given = {key: value for key, value in named.items() if value is not None}
    if twice := given.keys() & (rest or {}).keys():
        raise InvalidInputError(f"{min(twice)} is given twice")
    return {**given, **(rest or {})}


def _decimal(name: str, number: Number | None) -> Decimal | None:
    try:
        return None if number is None else Decimal(str(number))
    except ArithmeticError as error:
        raise InvalidInputError(f"{name} must be a number, not {number!r}") from error


def _say(note: str) -> None:
    print(note, file=sys.stderr)
