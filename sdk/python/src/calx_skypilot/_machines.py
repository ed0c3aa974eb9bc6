"""The instance behind a cluster. An account has one instance of a name, so every step can be repeated."""

import subprocess
from collections.abc import Callable
from decimal import Decimal

from calx import instance_commands
from calx.api import grid
from calx.client import Client
from calx.errors import CalxError
from calx.instances import Instances
from calx.renting import allow
from calx.ssh import Ssh
from calx_skypilot import _market

_GONE = ("failed", "expired", "deleted")
_RENTED = ("starting", "running")
_INSTALL_TIMEOUT_S = 900
_SHOWN_CHARACTERS = 500
# SkyPilot calls these before it runs any setup, and stock images lack some.
_INSTALL_TOOLS = """
missing=
for pair in bash:bash rsync:rsync uptime:procps patch:patch; do
  command -v "${pair%:*}" >/dev/null || missing="$missing ${pair#*:}"
done
[ -x ~/.local/bin/uv ] || command -v curl >/dev/null || missing="$missing curl ca-certificates"
[ -z "$missing" ] ||
  sudo sh -c "apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq install $missing" </dev/null ||
  { echo "use an image that has:$missing" >&2; exit 1; }
"""


def look_up(client: Client, name: str) -> grid.InstanceView | None:
    """The instance, unless it has no disk. A venue that does not answer is an error, never an absence."""
    views = client.send(grid.get_instances())
    return next((view for view in views if view["name"] == name and view["state"] not in _GONE), None)


def start(
    client: Client, name: str, demand: _market.Demand, region: str, secrets: dict[str, str], log: Callable[[str], None]
) -> str | None:
    """Creates, restarts or adopts the instance, and waits until it runs. Returns its former state, if it had one."""
    instances, known = Instances(client), look_up(client, name)
    if known and known["state"] in _RENTED:
        # A launch that was killed may not have left the allowance that renewals need.
        allow(client, Decimal(0))
        instances.running_lease(name)
        return known["state"]
    # A stopped instance keeps its own terms, since its disk may have grown or moved.
    spec = {} if known else demand.spec(_market.find(client, demand, region)[0]["model"], region)

    def confirm(quote: grid.InstanceQuote) -> bool:
        demand.require_met(quote, client.send(grid.get_prices()))
        for line in instance_commands.describe_quote(name, quote, client.send(grid.get_info())["currency"]):
            log(line)
        return True

    if known:
        # The client's own refusal would advise options that SkyPilot lacks.
        demand.require_met(client.send(grid.get_instance_quote(name=name)), [])
    instances.start(name, max_price=demand.max_price(), confirm=confirm, secrets=secrets, **spec)
    return known["state"] if known else None


def install_tools(ssh: Ssh) -> None:
    """Gives the image the programs that SkyPilot takes for granted, or raises `CalxError`."""
    script = _INSTALL_TOOLS.encode()
    done = subprocess.run(
        ssh.command(["sh"]), input=script, capture_output=True, timeout=_INSTALL_TIMEOUT_S, check=False
    )
    if done.returncode:
        raise CalxError(f"cannot prepare the instance: {done.stderr.decode(errors='replace')[-_SHOWN_CHARACTERS:]}")


def stop(client: Client, name: str) -> None:
    """Ends the rent of its machines, if it has or awaits any."""
    if (known := look_up(client, name)) and known["state"] in ("waiting", *_RENTED):
        Instances(client).stop(name)


def delete(client: Client, name: str) -> None:
    """Ends the rent of its machines and its disk, if it exists."""
    if look_up(client, name):
        Instances(client).delete(name)
