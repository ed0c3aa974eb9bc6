"""Turns the plugin on or off for the Python environment that runs this."""

import argparse
import sys
import sysconfig
from importlib import metadata
from pathlib import Path

from calx_skypilot import version_problem

# It does nothing once the package has been uninstalled.
_HOOK = "import importlib.util as u; u.find_spec('calx_skypilot') and __import__('calx_skypilot').watch_imports()\n"


def main() -> None:
    """Runs the command line."""
    parser = argparse.ArgumentParser("python -m calx_skypilot", description="Use Calx as a cloud of SkyPilot.")
    parser.add_argument("action", choices=("enable", "disable"))
    action = parser.parse_args().action
    file = Path(sysconfig.get_path("purelib"), "calx_skypilot.pth")
    installed = next((found.version for found in metadata.distributions(name="skypilot")), None)
    try:
        if action == "disable":
            file.unlink(missing_ok=True)
        elif problem := version_problem(installed):
            sys.exit(problem)
        else:
            file.write_text(_HOOK, encoding="utf-8")
    except OSError as error:
        sys.exit(f"cannot change {file}: {error.strerror}; install SkyPilot and Calx in a virtual environment of yours")
    print(f"The plugin is {action}d. Now run: sky api stop; sky check")


if __name__ == "__main__":
    main()
