"""Running job files on rented machines. The service reads the file."""

import base64
import codecs
import hashlib
import io
import random
import secrets as tokens
import time
import zipfile
from collections.abc import Callable, Iterator, Mapping
from decimal import Decimal
from os import PathLike
from pathlib import Path
from ssl import SSLContext
from typing import Any

from calx.api import grid
from calx.archives import Store, files
from calx.client import Client
from calx.errors import ApiError, CalxError
from calx.renting import MAX_ALLOWANCE_ROUNDS, allow, is_unknown_method, lacks_allowance

_POLL_S = 0.2
_ZIP_PIECE_BYTES = 32 * 1024
_FINAL = ("succeeded", "failed", "cancelled")


class Jobs:
    """A buyer's jobs. `url` and `ssl` are those of the client."""

    def __init__(self, client: Client, url: str, ssl: SSLContext | None = None) -> None:
        self._client = client
        self._url = url
        self._ssl = ssl

    def run(
        self,
        file: str | PathLike[str],
        *,
        lease_id: int | None = None,
        hours: Decimal | None = None,
        env: Mapping[str, str] | None = None,
        secrets: Mapping[str, str] | None = None,
        confirm: Callable[[grid.Quote], bool] = lambda _: True,
        renew: Callable[[grid.RenewalTerms], bool] | None = None,
        budget: Decimal | None = None,
    ) -> grid.JobView:
        """Uploads a job file's folder and submits it. `confirm` sees the quote of the machines that it would rent.

        With `budget`, or with `renew` for a file without hours, its lease renews. `renew` sees the terms first.
        """
        path = Path(file)
        given = {"lease_id": lease_id, "hours": hours, "env": dict(env or {}), "secrets": dict(secrets or {})}
        task: dict[str, Any] = {name: value for name, value in given.items() if value is not None}
        task["file"] = _text(path)
        plan = self._client.send(grid.plan_job(**task))
        quote = plan.get("quote")
        terms = self._renewal(task, budget) if renew or budget is not None else None
        if (terms and renew and not renew(terms)) or (quote and not confirm(quote)):
            raise CalxError("nothing was done")
        if "folder" in plan:
            folder = (path.parent if plan["is_beside_file"] else Path()) / Path(plan["folder"]).expanduser()
            task |= self._upload(folder) if plan["takes_tar"] else self._upload_zip(folder)
        if not quote:
            return self._client.send(grid.run_job(request_id=tokens.token_hex(8), **task))
        job = self._rent(task | {"max_price": quote["price"]}, quote["total"])
        if terms:
            self._renew(job["lease_id"], terms["budget"])
        return job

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
        """Yields a job's output, and the job whenever its message changes, before waiting for its outputs, and at last."""
        offset, is_delivered, message = 0, False, None
        while True:
            logs = self._client.send(grid.get_logs(job_id=job_id, offset=offset))
            job, offset = logs["job"], logs["offset"]
            if logs["data"]:
                yield base64.b64decode(logs["data"])
                continue
            if is_delivered or not follow:
                yield job
                return
            if job["state"] in _FINAL:
                if _is_uploading(self.status(job_id)):
                    waiting = job.copy()
                    waiting["message"] = "waiting for its provider to upload the outputs"
                    yield waiting
                    self._delivered(job_id)
                is_delivered = True
                continue
            if job.get("message") not in (message, None):
                yield job
            message = job.get("message")
            time.sleep(_POLL_S)

    def outputs(self, job_id: int, folder: str | PathLike[str]) -> grid.JobStatus:
        """Unpacks a job's outputs into a folder, once they have arrived. The result's `note` says what is missing."""
        status = self._delivered(job_id)
        if "outputs" not in status:
            raise CalxError(f"job {job_id} has no outputs: {status.get('note', 'none have arrived')}")
        outputs = status["outputs"]

        def ticket() -> str:
            return self._client.send(grid.get_job(job_id=job_id)).get("outputs", outputs)["ticket"]

        skipped = Store(self._url, ticket, self._ssl).download(outputs["archive"], Path(folder))
        if skipped:
            links = f"skipped links that lead out of the folder: {', '.join(skipped)}"
            status["note"] = f"{status['note']}; {links}" if "note" in status else links
        return status

    def status(self, job_id: int) -> grid.JobStatus:
        """A job with its outputs. With `is_delivering`, a `note` says why they wait at the provider, which retries."""
        return self._client.send(grid.get_job(job_id=job_id))

    def delete_outputs(self, job_id: int) -> grid.JobStatus:
        """Deletes a finished job's outputs, at the venue and at its provider, to make room for others."""
        return self._client.send(grid.delete_outputs(job_id=job_id))

    def _delivered(self, job_id: int) -> grid.JobStatus:
        while True:
            status = self.status(job_id)
            if not _is_uploading(status):
                return status
            time.sleep(_POLL_S)

    def _rent(self, task: dict[str, Any], total: Decimal) -> grid.JobView:
        rounds = 0
        while True:
            rounds += 1
            allow(self._client, total)
            job = self._client.send(grid.run_job(request_id=tokens.token_hex(8), **task))
            while (lease := self._client.send(grid.get_lease(lease_id=job["lease_id"])))["state"] == "pending":
                time.sleep(_POLL_S)
            if not lacks_allowance(lease) or rounds == MAX_ALLOWANCE_ROUNDS:
                return job
            time.sleep(random.uniform(0, 5 * _POLL_S))

    def _upload(self, folder: Path) -> dict[str, str]:
        store = Store(self._url, lambda: self._client.send(grid.get_upload_ticket())["ticket"], self._ssl)
        return {"archive": store.upload(folder)}

    def _upload_zip(self, folder: Path) -> dict[str, str]:
        buffer = io.BytesIO()
        with zipfile.ZipFile(buffer, "w") as archive:
            for path in files(folder):
                if path.is_file() and not path.is_symlink():
                    entry = zipfile.ZipInfo(path.relative_to(folder).as_posix())
                    archive.writestr(entry, path.read_bytes(), zipfile.ZIP_DEFLATED)
        content = buffer.getvalue()
        sha256, offset = hashlib.sha256(content).hexdigest(), 0
        while offset < len(content):
            data = base64.b64encode(content[offset : offset + _ZIP_PIECE_BYTES]).decode()
            offset = self._client.send(grid.upload_folder(sha256=sha256, offset=offset, data=data))["offset"]
        return {"folder_sha256": sha256}


def _is_uploading(status: grid.JobStatus) -> bool:
    return status["is_delivering"] and not status["is_provider_away"] and "note" not in status


def _text(file: Path) -> str:
    """Windows PowerShell saves UTF-16."""
    content = file.read_bytes()
    try:
        return content.decode("utf-16" if content[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig")
    except UnicodeDecodeError as error:
        line = content.count(b"\n", 0, error.start) + 1
        raise CalxError(f"{file}: line {line} is not UTF-8; save the file as UTF-8") from error
