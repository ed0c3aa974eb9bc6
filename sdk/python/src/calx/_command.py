"""The command `calx` of the wheel that a venue serves. It passes commands that only Java has on to that program."""

import sys
from importlib import metadata

from calx import _arguments, _failures, _grammar, _java, _trust, compute


def main() -> int:
    """Runs the command line, and returns its exit code."""
    words = sys.argv[1:]
    _trust.use_system_store()
    return _failures.report(lambda: _dispatch(words), words)


def _dispatch(words: list[str]) -> int:
    match words:
        case []:
            print(_grammar.read(["help"]), end="", file=sys.stderr)
            return 2
        case ["-V" | "--version" | "version"]:
            print(f"calx {metadata.version('calx-exchange')}")
            return 0
        case ["compute", *rest]:
            return _run_alias(rest)
        case ["help", "compute", *rest]:
            return _run_alias([*rest, "--help"])
        case _:
            return _run(words)


def _run(words: list[str]) -> int:
    request = _grammar.read(words)
    if isinstance(request, str):
        print(request, end="")
        return 0
    if request and _arguments.can_run(request):
        return compute.main(request.words, "calx", request.name)
    return _java.run(words)


def _run_alias(words: list[str]) -> int:
    if words and f"compute {words[0]}" in _grammar.table() and words[0] not in _arguments.build("calx compute")[1]:
        return _java.run(["compute", *words])
    return compute.main(words, "calx compute")
