"""The command `calx` of the wheel that a venue serves. It passes commands that only Java has on to that program."""

import sys
import tarfile
from importlib import metadata

from calx import _arguments, _java, compute
from calx.errors import CalxError

_USAGE = """usage: calx compute COMMAND ...

Rent machines, and run jobs on them. Start with: calx compute login URL
calx compute --help lists the commands. Any other, such as calx hedge plan, runs in Calx's Java program,
which is downloaded from your venue on first use."""


def main() -> int:
    """Runs the command line, and returns its exit code."""
    words = sys.argv[1:]
    try:
        match words:
            case [] | ["-h" | "--help" | "help"]:
                print(_USAGE)
                return 0 if words else 2
            case ["-V" | "--version"]:
                print(f"calx {metadata.version('calx-exchange')}")
                return 0
            case ["compute", *rest] if not rest or rest[0].startswith("-") or rest[0] in _arguments.build("")[1]:
                return compute.main(rest, "calx compute")
            case _:
                return _java.run(words)
    except (CalxError, OSError, tarfile.TarError) as error:
        print(f"calx: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
