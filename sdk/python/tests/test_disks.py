"""`calx-compute disk`, against a venue that passes a folder on in parts of four bytes."""

import contextlib
import io
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest.mock import Mock, patch

from calx import _arguments, compute
from calx.archives import Store
from calx.errors import CalxError
from calx.request import Request

_TAR = b"0123456789"


class DiskTest(unittest.TestCase):
    offset = 0
    failing_offset = -1

    def test_an_interrupted_fetch_goes_on_and_replaces_no_file(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "work.tar")
            self.failing_offset = 4
            self.assertRaisesRegex(CalxError, "cut", self._run, "17", "--fetch", str(file))
            self.failing_offset = 0
            self.assertIn("at its provider", self._run("17", "--fetch", str(file)))
            self.assertEqual([_TAR], [each.read_bytes() for each in Path(folder).iterdir()])
            self.assertRaisesRegex(CalxError, "exists", self._run, "17", "--fetch", str(file))

    def test_options_that_do_not_fit_are_rejected(self) -> None:
        self.assertRaisesRegex(CalxError, "name an instance", self._run, "17", "--grow", "0")
        self.assertRaisesRegex(CalxError, "needs its copy", self._run, "box", "--release", "--delete-copy")
        self.assertRaisesRegex(CalxError, "lease 18 has no", self._run, "18", "--fetch", "x")

    def _run(self, *words: str) -> str:
        options = _arguments.build("calx compute")[0].parse_args(["disk", "--url", "http://venue.invalid", *words])
        out = io.StringIO()
        with patch.object(Store, "get", self._piece), contextlib.redirect_stdout(out), contextlib.redirect_stderr(out):
            compute._call(Mock(send=self._send), options)
        return out.getvalue()

    def _send(self, request: Request[Any]) -> object:
        self.offset = request.params.get("offset_bytes", self.offset)
        copy = {"archive": "index", "bytes": len(_TAR[self.offset :][:4]), "ticket": "t"}
        part = {"copy": copy, "offset_bytes": self.offset, "has_more": self.offset + 4 < len(_TAR)}
        return [{"lease_id": 17, "folder_id": 1, "kept_until_s": 0, "is_at_provider": True, **part}]

    def _piece(self, name: str) -> bytes:
        if self.offset == self.failing_offset:
            raise CalxError("the link is cut")
        content = _TAR[self.offset :][:4]
        return f"piece {len(content)}\n".encode() if name == "index" else content


if __name__ == "__main__":
    unittest.main()
