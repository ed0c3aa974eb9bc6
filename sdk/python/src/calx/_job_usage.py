"""The command `calx job show`."""

from calx import _output, arrays
from calx.api import grid
from calx.client import Client

_LABELS = {
    "gpu_percent": "GPU use (%)",
    "gpu_memory_percent": "GPU memory (%)",
    "power_w": "GPU power (W)",
    "cpu_percent": "CPU (%)",
    "memory_mib": "memory (MiB)",
}


def show(client: Client, job_id: int, as_json: bool) -> None:
    """Prints a job's state, and what it uses of its machines."""
    usage = client.send(grid.get_job_usage(job_id=job_id))
    if as_json:
        _output.show(usage, True)
        return
    job = usage["job"]
    lease = f", on lease {job['lease_id']}" if job["lease_id"] else ""
    print(_output.text(arrays.describe(job)))
    print(_output.text(f"{job['name']}, attempt {job['attempt']}{lease}{' (simulated)' if usage['simulated'] else ''}"))
    loads = (usage["latest"], usage["mean"], usage["peak"])
    rows = [
        [label, *(str(load.get(key, "-")) for load in loads)] for key, label in _LABELS.items() if key in usage["peak"]
    ]
    empty = "No readings. They appear every 15 seconds while the job runs."
    print(_output.table("READING,LATEST,MEAN,PEAK", rows) if rows else empty)
    if usage["is_of_nodes"]:
        print("Its provider reports only whole nodes.")
