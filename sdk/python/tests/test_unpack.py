"""Archives as tar writes them, and archives that try to leave their folder."""

import io
import os
import subprocess
import tarfile
import tempfile
import unittest
from pathlib import Path
from unittest.mock import patch

from calx.archives import Store
from calx.errors import CalxError
from calx.unpack import unpack

Entry = tuple[str, bytes, str]


class UnpackTest(unittest.TestCase):
    def setUp(self) -> None:
        home = tempfile.TemporaryDirectory()
        self.addCleanup(home.cleanup)
        self.home = Path(home.name)
        self.archive = self.home / "outputs.tar"

    def test_programs_from_windows_are_executable(self) -> None:
        for name, content in {"train.sh": "echo", "run": "#!/bin/sh", "data.csv": "1"}.items():
            (self.home / name).write_text(content)
        with patch("calx.archives._HAS_EXECUTE_BITS", False), patch.object(Store, "put") as put:
            Store("", str).upload(self.home)
        with tarfile.open(fileobj=io.BytesIO(put.call_args_list[0].args[0])) as sent:
            self.assertEqual({"./train.sh", "./run"}, {each.name for each in sent if each.mode & 0o100})

    def test_what_tar_packed_comes_back_also_over_an_earlier_copy(self) -> None:
        source, copy = self.home / "source", self.home / "copy"
        (source / "run/empty").mkdir(parents=True)
        (source / "train.sh").write_text("echo")
        (source / "train.sh").chmod(0o4777)
        (source / "run" / ("模型" * 40)).write_text("weights")
        (source / "run/script").symlink_to("../train.sh")
        (source / "latest").symlink_to("run")
        os.link(source / "train.sh", source / "twin")
        subprocess.run(["tar", "-C", source, "-cf", self.archive, "."], check=True)
        copy.mkdir()
        for _ in range(2):
            unpack(self.archive, copy)
        subprocess.run(["diff", "-r", "--no-dereference", source, copy], check=True)
        self.assertTrue((copy / "twin").samefile(copy / "train.sh"))
        self.assertEqual(0o755, (copy / "train.sh").stat().st_mode & 0o7777)

    def test_nothing_leads_out_of_the_folder(self) -> None:
        outside = self.home / "outside"
        outside.write_text("mine")
        cases: list[list[Entry]] = [
            [("../outside", tarfile.REGTYPE, "")],
            [(str(outside), tarfile.REGTYPE, "")],
            [("link", tarfile.SYMTYPE, str(outside))],
            [("a/link", tarfile.SYMTYPE, "../../outside")],
            [("a/up", tarfile.SYMTYPE, ".."), ("link", tarfile.SYMTYPE, "a/up/../outside")],
            [("here", tarfile.SYMTYPE, "."), ("here/link", tarfile.SYMTYPE, "../outside")],
            [("twin", tarfile.LNKTYPE, "../outside")],
            [("device", tarfile.CHRTYPE, "")],
        ]
        for number, entries in enumerate(cases):
            with self.subTest(entries):
                self._pack(entries)
                copy = self.home / str(number)
                copy.mkdir()
                with self.assertRaises(CalxError):
                    unpack(self.archive, copy)
                self.assertEqual("mine", outside.read_text())

    def test_files_after_a_skipped_link_arrive(self) -> None:
        self._pack([("logs/debug.log", tarfile.SYMTYPE, "/work/debug.log"), ("model", tarfile.REGTYPE, "")])
        skipped: list[str] = []
        unpack(self.archive, self.home, skipped)
        self.assertEqual(["logs/debug.log"], skipped)
        self.assertTrue((self.home / "model").is_file())
        self.assertFalse((self.home / "logs/debug.log").is_symlink())

    def _pack(self, entries: list[Entry]) -> None:
        with tarfile.open(self.archive, "w") as tar:
            for name, kind, target in entries:
                entry = tarfile.TarInfo(name)
                entry.type, entry.linkname = kind, target
                tar.addfile(entry, io.BytesIO())


if __name__ == "__main__":
    unittest.main()
