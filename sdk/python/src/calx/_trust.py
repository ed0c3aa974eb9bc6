"""The root certificates with which the command line verifies a venue."""

import importlib
import os
import platform
from contextlib import suppress


def use_system_store() -> None:
    """Uses the keychain on macOS, where python.org's Python has no roots. A store that the user has named stays."""
    if platform.system() == "Darwin" and not {"SSL_CERT_FILE", "SSL_CERT_DIR"} & os.environ.keys():
        with suppress(ImportError):
            importlib.import_module("truststore").inject_into_ssl()
