"""The last handler of a command's errors."""

import re
import sys
import tarfile
import traceback
from collections.abc import Callable, Generator
from contextlib import contextmanager

from calx._grammar import UsageError
from calx.errors import CalxError

_FAILED = 1
_USAGE = 2
_INTERRUPTED = 130


def report(command: Callable[[], int], words: list[str]) -> int:
    """Runs a command, and turns any failure into one line and an exit code. `--debug` adds the traceback."""
    try:
        return command()
    except KeyboardInterrupt:
        return _INTERRUPTED
    except Exception as error:  # noqa: BLE001 - nothing comes after this handler.
        if "--debug" in words:
            traceback.print_exc()
        # Another party's text must not steer the terminal.
        print("calx: " + re.sub(r"[\x00-\x1f\x7f-\x9f]", " ", _describe(error)), file=sys.stderr)
        return _USAGE if isinstance(error, UsageError) else _FAILED


@contextmanager
def leaving(what: str, ending: str) -> Generator[None, None, None]:
    """Explains after Ctrl-C that a workload outlives the command that waits for it."""
    try:
        yield
    except KeyboardInterrupt:
        print(f"\ncalx: {what} goes on, and is billed while it runs; calx {ending} ends it", file=sys.stderr)
        raise


def _describe(error: Exception) -> str:
    if isinstance(error, (UsageError, CalxError, OSError, ValueError, ImportError, tarfile.TarError)):
        return str(error)
    return f"failed: {type(error).__name__}: {error}; --debug prints the traceback"
