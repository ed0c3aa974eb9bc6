"""Running job files on rented machines. The service reads the file."""

import base64
import codecs
import hashlib
import io
import json
import os
import random
import secrets as tokens
import time
import warnings
import zipfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from os import PathLike
from pathlib import Path
from ssl import SSLContext
from typing import Any, TypeVar, cast

from calx._error_kinds import InvalidInputError, NotFoundError
from calx.api import grid
from calx.archives import Store
from calx.client import Client
from calx.errors import ApiError, CalxError
from calx.folder import FolderFiles
from calx.renting import MAX_ALLOWANCE_ROUNDS, allow, checking_lease, is_unknown_method, perform
from calx.request import Request
from calx.retry import is_transient

T = TypeVar("T")

_POLL_S = 0.2
_ZIP_PIECE_BYTES = 32 * 1024
_MAX_DOWNLOAD_TRIES = 5
_MAX_LISTED = 1000
FINAL_STATES = ("succeeded", "failed", "cancelled")


class Jobs:
    """A buyer's jobs. `url` and `ssl` are those of the client."""

    def __init__(self, client: Client, url: str, ssl: SSLContext | None = None) -> None:
        self._client = client
        self._url = url
        self._ssl = ssl

    def run(
        self,
        file: str | PathLike[str] | Mapping[str, object],
        *,
        lease_id: int | None = None,
        hours: Decimal | None = None,
        env: Mapping[str, str] | None = None,
        secrets: Mapping[str, str] | None = None,
        confirm: Callable[[grid.Quote], bool] = lambda _: True,
        renew: Callable[[grid.RenewalTerms], bool] | None = None,
        budget: Decimal | None = None,
        array: Sequence[str] = (),
        rerun_failed: int | None = None,
        wait: bool = False,
        max_price: Decimal | None = None,
        confirm_queue: Callable[[grid.BatchPlan], bool] = lambda _: True,
        say: Callable[[str], None] = lambda note: warnings.warn(note, stacklevel=2),
    ) -> grid.JobView:
        """Uploads a job file's folder and submits it. `confirm` sees the quote of the machines that it would rent.

        With `budget`, or with `renew` for a file without hours, its lease renews. `renew` sees the terms first.
        `array` is a number of jobs, or items such as `LR=0.1,0.01`; the result is then the first job. For jobs that
        wait, `confirm_queue` is asked in place of `confirm`. `say` learns what is not sent, and why a job would wait.
        `rerun_failed` names an earlier array, whose failed and cancelled jobs replace those of the file.
        A mapping stands for the content of a file in the current folder.
        """
        path = Path("job.yaml" if isinstance(file, Mapping) else file)
        given = {"lease_id": lease_id, "hours": hours, "env": dict(env or {}), "secrets": dict(secrets or {})}
        task: dict[str, Any] = {name: value for name, value in given.items() if value is not None}
        # JSON is YAML.
        task["file"] = json.dumps(dict(file), default=str) if isinstance(file, Mapping) else job_text(path)
        extras: dict[str, Any] = {"array": list(array) or None, "may_wait": wait or None, "max_price": max_price}
        extras["rerun_failed"] = rerun_failed
        batch = task | {name: value for name, value in extras.items() if value is not None}
        plan, is_older_venue = self._plan(batch, task, budget)
        chosen, home = local_files(path, plan)
        for note in [*plan["notes"], *chosen.notes()]:
            say(note)
        quote, is_renewed = plan.get("quote"), renew is not None or budget is not None
        if plan["is_queued"]:
            if not is_renewed:
                plan.pop("budget", None)
            if not confirm_queue(plan):
                raise CalxError("nothing was done")
            limits: dict[str, Any] = {name: value for name, value in plan.items() if name in ("max_total", "budget")}
            batch |= limits | self.upload(plan, chosen, home)
            if "max_total" in plan:
                allow(self._client, plan.get("budget", plan["max_total"]) * plan["jobs"])
            first = self._client.send(grid.run_batch(request_id=tokens.token_hex(8), **batch))
            if "max_total" in plan and first["lease_id"]:
                # It has a deadline, and needs more for its spot hours.
                allow(self._client, Decimal(0))
            return first
        terms = self._renewal(task, budget) if is_renewed else None
        if quote and "whole_price" in plan:
            quote["whole_price"] = self._renewed_price(quote, terms) if terms else plan["whole_price"]
        if (terms and renew and not renew(terms)) or (quote and not confirm(quote)):
            raise CalxError("nothing was done")
        batch |= self.upload(plan, chosen, home)
        method: Callable[..., Request[grid.JobView]] = grid.run_job if is_older_venue else grid.run_batch
        if not quote:
            return self._client.send(method(request_id=tokens.token_hex(8), **batch))
        batch |= {"max_price": quote["price"]} if is_older_venue else {"max_total": quote["total"]}
        job = self._rent(lambda: method(request_id=tokens.token_hex(8), **batch), quote["total"])
        if terms and job["lease_id"]:
            self._renew(job["lease_id"], terms["budget"])
        return job

    def _plan(self, batch: dict[str, Any], task: dict[str, Any], budget: Decimal | None) -> tuple[grid.BatchPlan, bool]:
        """Also says whether the venue is of a release that runs only single jobs."""
        try:
            return self._client.send(grid.plan_batch(budget=budget, **batch)), False
        except ApiError as error:
            if batch != task or not is_unknown_method(error):
                raise
        single = {"uploads": [], "jobs": 1, "is_queued": False, "notes": []}
        return cast("grid.BatchPlan", {**self._client.send(grid.plan_job(**task)), **single}), True

    def runs(self, array_id: int | None = None, persist: bool = False) -> list[grid.JobRun]:
        """The latest jobs, or an array's, oldest first. With `persist` it waits for a venue that is away."""
        request = grid.get_job_runs(array_id=array_id, count=_MAX_LISTED)
        return (self._persist(request) if persist else self._client.send(request))["jobs"][::-1]

    def _persist(self, request: Request[T]) -> T:
        """For a query that the venue has answered before: waits without a limit for it and its service to be back."""
        while True:
            try:
                return self._client.send(request)
            except (CalxError, OSError) as error:
                if not is_transient(error) and not (isinstance(error, ApiError) and is_unknown_method(error)):
                    raise
            time.sleep(_POLL_S)

    def _renewed_price(self, first: grid.Quote, terms: grid.RenewalTerms) -> grid.WholePrice:
        start_s, provider = first["start_s"], first["provider"]
        end_s = start_s + int(terms["hours"]) * 3600
        return self._client.send(
            grid.get_whole_price(kind="hourly", total=terms["budget"], provider=provider, start_s=start_s, end_s=end_s)
        )

    def _renewal(self, task: dict[str, Any], budget: Decimal | None) -> grid.RenewalTerms | None:
        limit: dict[str, Any] = {} if budget is None else {"budget": budget}
        try:
            return self._client.send(grid.plan_renewal(**task, **limit)).get("terms")
        except ApiError as error:
            if limit or not is_unknown_method(error):
                raise
            return None

    def _renew(self, lease_id: int, budget: Decimal) -> None:
        try:
            self._client.send(grid.set_renewal(lease_id=lease_id, budget=budget))
        except ApiError as error:
            # A short job's lease may be over already.
            if error.name != "wrong_state":
                raise
        allow(self._client, Decimal(0))

    def logs(self, job_id: int, follow: bool = True) -> Iterator[bytes | grid.JobView]:
        """Yields a job's output, and the job at its start, with each message, before its outputs, and at last."""
        offset, is_delivered, shown = 0, False, None
        while True:
            request = grid.get_logs(job_id=job_id, offset=offset)
            logs = self._persist(request) if follow and shown else self._client.send(request)
            job, offset = logs["job"], logs["offset"]
            news = (job["state"], job.get("message"))
            if follow and news != shown and (job["state"] == "running" or (job["state"] == "queued" and news[1])):
                yield job
            shown = news
            if logs["data"]:
                yield base64.b64decode(logs["data"])
                continue
            if is_delivered or not follow:
                yield job
                return
            if job["state"] in FINAL_STATES:
                if _is_uploading(self._persist(grid.get_job(job_id=job_id))):
                    waiting = job.copy()
                    waiting["message"] = "waiting for its provider to upload the outputs"
                    yield waiting
                    self.delivered(job_id)
                is_delivered = True
                continue
            time.sleep(_POLL_S)

    def outputs(self, job_id: int, folder: str | PathLike[str]) -> grid.JobStatus:
        """Unpacks a job's outputs into a folder, once they have arrived. The result's `note` says what is missing."""
        self.status(job_id)
        status, tries = self.delivered(job_id), 1
        while True:
            if "outputs" not in status:
                is_over = status["job"]["state"] in FINAL_STATES
                waiting = "none have arrived" if is_over else "no checkpoint is saved yet"
                raise NotFoundError(f"job {job_id} has no outputs: {status.get('note', waiting)}")
            archive = status["outputs"]["archive"]
            try:
                skipped = self._download(job_id, status["outputs"], Path(folder))
                break
            except CalxError:
                # A newer checkpoint replaces the one that is being fetched.
                status, tries = self.status(job_id), tries + 1
                if tries > _MAX_DOWNLOAD_TRIES or "outputs" not in status or status["outputs"]["archive"] == archive:
                    raise
                Path(folder, f".calx-{archive}.tar").unlink(missing_ok=True)
        if skipped:
            links = f"skipped links that lead out of the folder: {', '.join(skipped)}"
            status["note"] = f"{status['note']}; {links}" if "note" in status else links
        return status

    def _download(self, job_id: int, outputs: grid.Outputs, folder: Path) -> list[str]:
        store = Store(self._url, lambda: self.status(job_id).get("outputs", outputs)["ticket"], self._ssl)
        return store.download(outputs["archive"], folder)

    def status(self, job_id: int) -> grid.JobStatus:
        """A job with its outputs. With `is_delivering`, a `note` says why they wait at the provider, which retries."""
        return self._client.send(grid.get_job(job_id=job_id))

    def delete_outputs(self, job_id: int) -> grid.JobStatus:
        """Deletes a finished job's outputs, at the venue and at its provider, to make room for others."""
        return self._client.send(grid.delete_outputs(job_id=job_id))

    def delivered(self, job_id: int) -> grid.JobStatus:
        """A job's status once its outputs have arrived, or are known to be delayed."""
        while True:
            status = self._persist(grid.get_job(job_id=job_id))
            if not _is_uploading(status):
                return status
            time.sleep(_POLL_S)

    def _rent(self, request: Callable[[], Request[grid.JobView]], total: Decimal) -> grid.JobView:
        rounds = 0
        while True:
            rounds += 1
            allow(self._client, total)
            job = self._client.send(request())
            if not job["lease_id"]:
                return job
            while (lease := self._client.send(grid.get_lease(lease_id=job["lease_id"])))["state"] == "pending":
                time.sleep(_POLL_S)
            if not perform(checking_lease(lease), self._client.send) or rounds == MAX_ALLOWANCE_ROUNDS:
                return job
            time.sleep(random.uniform(0, 5 * _POLL_S))

    def upload(self, plan: grid.BatchPlan, chosen: FolderFiles, home: Path) -> dict[str, Any]:
        """Uploads what `local_files` has chosen, and returns the parameter that names it."""
        if "folder" not in plan and not plan["uploads"]:
            return {}
        if not plan["takes_tar"]:
            return self._upload_zip(chosen)
        store = Store(self._url, lambda: self._client.send(grid.get_upload_ticket())["ticket"], self._ssl)
        return {"archive": store.upload_files(chosen, home)}

    def _upload_zip(self, chosen: FolderFiles) -> dict[str, str]:
        buffer = io.BytesIO()
        with zipfile.ZipFile(buffer, "w") as archive:
            for name, (path, link_target) in sorted(chosen.entries.items()):
                if link_target is None and path.is_file():
                    archive.writestr(zipfile.ZipInfo(name), path.read_bytes(), zipfile.ZIP_DEFLATED)
        content = buffer.getvalue()
        sha256, offset = hashlib.sha256(content).hexdigest(), 0
        while offset < len(content):
            data = base64.b64encode(content[offset : offset + _ZIP_PIECE_BYTES]).decode()
            offset = self._client.send(grid.upload_folder(sha256=sha256, offset=offset, data=data))["offset"]
        return {"folder_sha256": sha256}


def local_files(job_file: Path, plan: grid.BatchPlan) -> tuple[FolderFiles, Path]:
    """A job's folder and its other sources, and the path that identifies the project."""
    base = job_file.parent if plan["is_beside_file"] else Path()
    chosen, home = FolderFiles(takes_git=plan["takes_tar"] and not plan["is_beside_file"]), job_file
    if "folder" in plan:
        home = base / Path(plan["folder"]).expanduser()
        if not home.is_dir():
            raise NotFoundError(f"folder: there is no folder {home}")
        chosen.add(home)
    for mount in plan["uploads"]:
        source = Path(os.path.abspath(base / Path(mount["source"]).expanduser()))
        if not source.is_file() and not source.is_dir():
            raise NotFoundError(f"file_mounts: there is no file or folder {source}")
        chosen.note("also sent", str(source))
        chosen.add(source, mount["path"] + (source.name if mount["path"].endswith("/") else ""))
    for name, (_, link_target) in chosen.entries.items():
        if link_target is not None and not plan["takes_tar"]:
            chosen.note("not sent, since this cluster takes no links", name)
    return chosen, home


def _is_uploading(status: grid.JobStatus) -> bool:
    return status["is_delivering"] and not status["is_provider_away"] and "note" not in status


def job_text(file: Path) -> str:
    """Windows PowerShell saves UTF-16."""
    content = file.read_bytes()
    try:
        return content.decode("utf-16" if content[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig")
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        raise InvalidInputError(f"{file}: line {line} is not UTF-8; save the file as UTF-8") from error
