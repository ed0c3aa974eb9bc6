"""Machines as network namespaces on one bridge, with no route to anything else. What it starts outlives the script."""

from __future__ import annotations

import ctypes
import glob
import os
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from three_hosts import CALX, ENVIRONMENT, Host, NotYetError, until

MANUAL = Path(__file__).resolve().parents[2] / "docs/compute/serve.md"
HOSTS = (1, 2, 3)
DATA = 4
# It has the bridge, the load balancer, the provider and the customers.
EDGE = 10
HTTP_PORT = 8080
DATABASE_PASSWORD = "nine-copper-kettles"
BALANCER = """
upstream gateways { SERVERS }
upstream relays { SERVERS }
proxy_http_version 1.1;
proxy_set_header Upgrade $http_upgrade;
proxy_set_header Connection $http_connection;
proxy_set_header Host $http_host;
proxy_connect_timeout 2s;
proxy_next_upstream error timeout http_502;
client_max_body_size 9m;
server {
    listen 443 ssl;
    ssl_certificate venue.pem;
    ssl_certificate_key venue.key;
    location / { proxy_pass https://gateways; }
    location /relay/ { proxy_pass https://relays; }
}
"""


def address(machine: int) -> str:
    return f"192.0.2.{machine}"


def run(*words: object) -> str:
    done = subprocess.run([*map(str, words)], env=ENVIRONMENT, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"{words}: {done.stdout}{done.stderr}")
    return done.stdout


def start(log: Path, *words: object) -> subprocess.Popen[bytes]:
    with log.open("ab") as output:
        return subprocess.Popen(
            [*map(str, words)],
            env=ENVIRONMENT,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            start_new_session=True,
        )


class Network:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.tunnel = root / "tunnel"
        self.name = f"cx{root.stat().st_ino}"

    def namespace(self, machine: int) -> str:
        return f"{self.name}-{machine}"

    def path(self, machine: int) -> Path:
        return Path("/run/netns", self.namespace(machine))

    def on(self, machine: int) -> list[str]:
        """The start of a command. Unlike `ip netns exec`, it leaves the cgroups in sight."""
        return ["nsenter", f"--net={self.path(machine)}"]

    def enter_edge(self) -> None:
        """Moves this script there, before it has other threads."""
        if not self.path(EDGE).exists():
            run("ip", "netns", "add", self.namespace(EDGE))
            self.ip(EDGE, "link add name bridge0 type bridge")
            self.ip(EDGE, f"address add {address(EDGE)}/24 dev bridge0")
            self.ip(EDGE, "link set dev bridge0 address 02:00:00:00:00:10 up")
            self.ip(EDGE, "link set lo up")
        with self.path(EDGE).open("rb") as namespace:
            if ctypes.CDLL(None).setns(namespace.fileno(), 0):
                raise SystemExit("cannot enter a network namespace")

    def ip(self, machine: int, line: str) -> None:
        run("ip", "-n", self.namespace(machine), *line.split())

    def create_certificate(self) -> None:
        names = ",".join(f"IP:{address(machine)}" for machine in (*HOSTS, EDGE))
        certificate = self.root / "venue.pem"
        request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=venue -days 2"
        files = ["-keyout", self.root / "venue.key", "-out", certificate]
        run("openssl", *request.split(), "-addext", f"subjectAltName={names}", *files)
        store = ["-keystore", self.root / "trust.p12", "-storepass", "public"]
        run("keytool", "-importcert", "-noprompt", "-file", certificate, *store)

    def add(self, machine: int) -> None:
        """Plugs it in, and starts its tunnel."""
        run("ip", "netns", "add", self.namespace(machine))
        self.ip(EDGE, f"link add name cable{machine} type veth peer name eth0 netns {self.namespace(machine)}")
        self.ip(EDGE, f"link set cable{machine} master bridge0 up")
        self.ip(machine, f"address add {address(machine)}/24 dev eth0")
        self.ip(machine, f"link set eth0 address 02:00:00:00:00:0{machine} up")
        self.ip(machine, "link set lo up")
        # All tunnels have the same name, so each needs its own folder for its control socket.
        script = f"mount -t tmpfs run /run && wg-quick up '{self.tunnel / address(machine) / 'calx0.conf'}'"
        log = self.root / f"tunnel-{machine}.log"
        if start(log, *self.on(machine), "unshare", "--mount", "sh", "-c", script).wait():
            raise SystemExit(log.read_text())

    def start_proxy(self, machine: int) -> None:
        """The manual's, before a host's gateway. The balancer takes the host from then on."""
        block = re.findall(r"```nginx\n(.*?)```", MANUAL.read_text(), re.DOTALL)[0]
        block = block.replace(":8080;", f":{HTTP_PORT + machine - 1};")
        self.start_nginx(machine, block.replace("apps.pem", "venue.pem").replace("apps.key", "venue.key"))

    def start_balancer(self) -> None:
        self.start_nginx(EDGE, BALANCER.replace("SERVERS", "".join(f"server {address(host)}:443;" for host in HOSTS)))

    def start_nginx(self, machine: int, block: str) -> None:
        name = self.root / f"nginx-{machine}"
        head = f"daemon off; user root; pid {name}.pid; error_log stderr; events {{}}"
        name.with_suffix(".conf").write_text(f"{head} http {{ access_log off; {block} }}")
        start(name.with_suffix(".log"), *self.on(machine), "nginx", "-p", self.root, "-c", name.with_suffix(".conf"))

    def start_data(self) -> None:
        """PostgreSQL and S3, which listen only inside the tunnel."""
        self.add(DATA)
        folder = self.root / "postgres"
        folder.mkdir()
        shutil.chown(folder, "postgres")
        password = self.root / "database.password"
        password.write_text(DATABASE_PASSWORD)
        programs = Path(max(glob.glob("/usr/lib/postgresql/*/bin")))
        user = [*self.on(DATA), "setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"]
        run(*user, programs / "initdb", folder, "-U", "calx", "-A", "password", "--pwfile", password, "--no-sync")
        with (folder / "pg_hba.conf").open("a") as rules:
            rules.write("host all calx 10.77.0.0/24 password\n")
        options = ["-D", folder, "-k", folder, "-h", f"10.77.0.{DATA}"]
        start(self.root / "postgres.log", *user, programs / "postgres", *options)
        start(self.root / "s3.log", *self.on(DATA), "moto_server", "-H", f"10.77.0.{DATA}", "-p", 9000)
        retry = ["--fail", "--retry", 100, "--retry-delay", 1, "--retry-connrefused"]
        run(*self.on(DATA), "curl", *retry, "-X", "PUT", f"http://10.77.0.{DATA}:9000/files")

    def pids(self, machine: int) -> list[str]:
        return run("ip", "netns", "pids", self.namespace(machine)).split() if self.path(machine).exists() else []

    def shared_memory(self) -> set[str]:
        """The folders of the hosts' media drivers, which a killed process leaves behind."""
        folders: set[str] = set()
        for pid in (pid for machine in HOSTS for pid in self.pids(machine)):
            with suppress(OSError):
                folders.update(re.findall(r"/dev/shm/calx-[^/\s]+", Path("/proc", pid, "maps").read_text()))
        return folders

    def destroy(self, machine: int) -> None:
        """As in a power cut, it closes no connection."""
        if not self.path(machine).exists():
            return
        if machine != EDGE:
            self.ip(EDGE, f"link delete cable{machine}")
        for pid in map(int, self.pids(machine)):
            if pid != os.getpid():
                with suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
        run("ip", "netns", "delete", self.namespace(machine))

    @contextmanager
    def capture(self, machine: int, link: str) -> Iterator[Path]:
        file = self.root / f"{link}.pcap"
        log = file.with_suffix(".log")
        log.unlink(missing_ok=True)
        options = ["-i", link, "-w", file, "-Z", "root", "-n", "-B", 65536]
        with start(log, *self.on(machine), "tcpdump", *options) as tcpdump:
            try:
                until(f"tcpdump listens on {link}", lambda: "listening on" in log.read_text())
                yield file
                # The kernel hands packets over once a second.
                time.sleep(3)
            finally:
                tcpdump.terminate()
        assert "\n0 packets dropped by kernel" in log.read_text(), log.read_text()


class Machine(Host):
    """A namespace, its folder and its proxy."""

    def __init__(self, network: Network, number: int, name: str) -> None:
        super().__init__(network.root / name)
        self.prefix = network.on(number)
        self.url = f"https://{address(number)}"

    def urls(self) -> list[str]:
        return [self.url]

    def calx(self, *words: object, program: str = CALX, **variables: str) -> str:
        command = [*self.prefix, program, *map(str, words)]
        done = subprocess.run(command, env=ENVIRONMENT | variables, capture_output=True, text=True, check=False)
        if done.returncode:
            raise NotYetError(f"calx {words}: {done.stdout}{done.stderr}")
        return done.stdout

    def up(self, program: str = CALX) -> None:
        start(self.output, *self.prefix, program, "up", self.folder)

    def starts(self) -> int:
        return len(re.findall(r"^listening ", self.output.read_text(), re.MULTILINE))

    def accept(self, invitation: str) -> None:
        words = next(line for line in invitation.splitlines() if "calx venue host join" in line).split()
        self.calx("host", "join", self.folder, *words[5:])
        self.up()
