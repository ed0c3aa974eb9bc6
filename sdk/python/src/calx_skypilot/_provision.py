# pyright: reportMissingImports=false
"""SkyPilot's provisioner interface, which fixes these functions' names and parameters."""

from typing import Any

from sky import sky_logging
from sky.provision import common
from sky.utils.status_lib import ClusterStatus

from calx.errors import CalxError
from calx.ssh import Ssh
from calx_skypilot import _machines, _market

_LOG = sky_logging.init_logger("sky.provisioner")
_STATUS = {"waiting": ClusterStatus.INIT, "starting": ClusterStatus.INIT, "running": ClusterStatus.UP}


def bootstrap_instances(
    region: str, cluster_name_on_cloud: str, config: common.ProvisionConfig
) -> common.ProvisionConfig:
    """An instance needs no network or role made for it."""
    return config


def run_instances(
    region: str, cluster_name: str, cluster_name_on_cloud: str, config: common.ProvisionConfig
) -> common.ProvisionRecord:
    """Returns once the instance runs. After an error SkyPilot deletes it, or stops it if it has ever been up."""
    name, url = cluster_name_on_cloud, config.provider_config["url"]
    registry = config.provider_config["docker_login_config"]
    secrets = {f"CALX_REGISTRY_{key.upper()}": value for key, value in registry.items() if value}
    try:
        with _market.connect(url) as client:
            before = _machines.start(client, name, _market.Demand(**config.node_config), region, secrets, _log)
        # A failure here would make SkyPilot stop a cluster that is at work.
        if before != "running" or not config.prev_cluster_ever_up:
            _machines.install_tools(Ssh(url, name, config.authentication_config["ssh_private_key"]))
    except CalxError as error:
        # SkyPilot itself would only say that resources are unavailable.
        _log(f"Calx: {_market.reason(error)}")
        raise RuntimeError(_market.reason(error)) from None
    return common.ProvisionRecord(
        provider_name="calx",
        region=region,
        zone=None,
        cluster_name=name,
        head_instance_id=name,
        resumed_instance_ids=[] if before in (None, "running") else [name],
        created_instance_ids=[] if before else [name],
    )


def _log(line: str) -> None:
    _LOG.info("  " + "".join(filter(str.isprintable, line)))


def wait_instances(region: str, cluster_name_on_cloud: str, state: ClusterStatus | None) -> None:
    """`run_instances` has waited already."""


def stop_instances(cluster_name_on_cloud: str, provider_config: dict[str, Any], worker_only: bool = False) -> None:
    """Keeps the disk."""
    if not worker_only:
        with _market.session(provider_config["url"]) as client:
            _machines.stop(client, cluster_name_on_cloud)


def terminate_instances(cluster_name_on_cloud: str, provider_config: dict[str, Any], worker_only: bool = False) -> None:
    """Deletes the disk too."""
    if not worker_only:
        with _market.session(provider_config["url"]) as client:
            _machines.delete(client, cluster_name_on_cloud)


def query_instances(
    cluster_name: str,
    cluster_name_on_cloud: str,
    provider_config: dict[str, Any],
    non_terminated_only: bool = True,
    retry_if_missing: bool = False,
) -> dict[str, tuple[ClusterStatus, str | None]]:
    """The instance's status with its reason; empty if it is gone."""
    with _market.session(provider_config["url"]) as client:
        view = _machines.look_up(client, cluster_name_on_cloud)
    return {view["name"]: (_STATUS.get(view["state"], ClusterStatus.STOPPED), view.get("message"))} if view else {}


def get_cluster_info(region: str, cluster_name_on_cloud: str, provider_config: dict[str, Any]) -> common.ClusterInfo:
    """An instance has no address. SSH goes through the venue, whatever the host is called."""
    name = cluster_name_on_cloud
    is_up = any(status == ClusterStatus.UP for status, _ in query_instances(name, name, provider_config).values())
    node = common.InstanceInfo(instance_id=name, internal_ip="127.0.0.1", external_ip=f"calx-{name}", tags={})
    return common.ClusterInfo(
        instances={name: [node]} if is_up else {},
        head_instance_id=name if is_up else None,
        provider_name="calx",
        provider_config=provider_config,
        # SkyPilot does not use it, and its processes would fill a small instance.
        custom_ray_options={"include-dashboard": "false"},
    )
