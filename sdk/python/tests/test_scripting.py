"""Jobs and volumes from Python, at a venue whose simulated cluster ends each job well."""

import contextlib
import io
import os
import tempfile
import unittest
import urllib.request
from pathlib import Path

from calx import ApiError, CalxError, Compute, JobFailed
from calx._command import _dispatch
from calx.api import grid


def tick() -> None:
    """Lets the cluster report, and run its jobs."""
    urllib.request.urlopen(os.environ["CONTROL_URL"] + "/offer-gpus").close()


class ScriptingTest(unittest.TestCase):
    def setUp(self) -> None:
        self.compute = Compute()
        self.addCleanup(self.compute.close)
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        tick()

    def test_a_job_runs_with_texts_that_yaml_would_change(self) -> None:
        job = self.compute.run("echo 'a: b' # c", gpus="H100:2", hours=0.5, name="no: 训练 #1")
        while job.status()["state"] != "succeeded":
            tick()

        self.assertEqual(job.wait()["name"], "no: 训练 #1")
        self.assertTrue("".join(self.compute.job(job.id).logs()))
        lease = self.compute.client.send(grid.get_lease(lease_id=job.status()["lease_id"]))
        self.assertEqual((lease["model"], lease["gpus"]), ("H100", 2))
        with contextlib.redirect_stdout(io.StringIO()) as shown:
            self.assertEqual(_dispatch(["job", "show", str(job.id)]), 0)
        self.assertIn(f"job {job.id} succeeded, exit code 0\nno: 训练 #1, attempt 1", shown.getvalue())

    def test_waiting_for_a_cancelled_job_raises(self) -> None:
        job = self.compute.run("train", gpus="H100", budget=10)
        job.cancel()
        with self.assertRaises(JobFailed) as failure:
            job.wait()
        self.assertEqual(failure.exception.job["state"], "cancelled")

    def test_mistakes_are_named_before_anything_is_rented(self) -> None:
        with self.assertRaisesRegex(CalxError, "limit the job's cost"):
            self.compute.run("train", gpus="H100:8")
        with self.assertRaisesRegex(CalxError, "image is given twice"):
            self.compute.run("train", gpus="H100", hours=1, image="a", more={"image": "b"})
        with self.assertRaisesRegex(ApiError, "retrys is unknown"):
            self.compute.run("train", gpus="H100", hours=1, more={"retrys": 1})

    def test_a_volume_keeps_what_is_put(self) -> None:
        (self.folder / "corpus").mkdir()
        (self.folder / "corpus/a.txt").write_text("first")
        volume = self.compute.volume("corpus")

        self.assertEqual(volume.put(self.folder / "corpus", "texts"), 1)
        self.assertEqual([(file["path"], file["bytes"]) for file in volume.files()], [("texts/a.txt", 5)])
        volume.get(self.folder / "copy", "texts")
        self.assertEqual((self.folder / "copy/a.txt").read_text(), "first")
        volume.set_shared()
        self.assertTrue(self.compute.client.send(grid.get_volume(name="corpus"))["is_concurrent"])
        volume.delete_file("texts/a.txt")
        self.assertEqual(volume.files(), [])
        volume.delete()
        with self.assertRaises(CalxError):
            volume.files()


if __name__ == "__main__":
    unittest.main()
