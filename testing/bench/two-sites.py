#!/usr/bin/env python3
"""Runs a command in one of two new network namespaces, with a delay between them. It needs root.

    testing/bench/two-sites.py 50 ./calx site drill --hosts 10.72.0.1,10.72.0.2 --standby-netns STANDBY

The delay is in milliseconds and applies to each direction. The word STANDBY is replaced by the other
namespace's name. Packets pass through this process, from one TUN device to the other, so the kernel
needs no netem.
"""

import collections
import fcntl
import os
import select
import signal
import struct
import subprocess
import sys
import time

TUNSETIFF = 0x400454CA
IFF_TUN_WITHOUT_HEADER = 0x1001
MAX_PACKET_BYTES = 2048
TICK_SECONDS = 0.001


def ip(*arguments: str) -> None:
    subprocess.run(["ip", *arguments], check=True)


def attach(namespace: str, address: str) -> int:
    """Gives the namespace a device, and returns the descriptor that its packets come from."""
    tun = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH", namespace.encode(), IFF_TUN_WITHOUT_HEADER))
    ip("link", "set", namespace, "netns", namespace)
    ip("-n", namespace, "address", "add", address + "/24", "dev", namespace)
    ip("-n", namespace, "link", "set", namespace, "txqueuelen", "10000", "up")
    ip("-n", namespace, "link", "set", "lo", "up")
    return tun


def relay(first: int, second: int, delay_seconds: float, command: subprocess.Popen[bytes]) -> None:
    held: collections.deque[tuple[float, int, bytes]] = collections.deque()
    while command.poll() is None:
        for source in select.select([first, second], [], [], 0 if held else 0.1)[0]:
            target = second if source == first else first
            try:
                while True:
                    held.append((time.monotonic() + delay_seconds, target, os.read(source, MAX_PACKET_BYTES)))
            except BlockingIOError:
                pass
        while held and held[0][0] <= time.monotonic():
            _, target, packet = held.popleft()
            os.write(target, packet)
        time.sleep(TICK_SECONDS)


def main() -> int:
    if len(sys.argv) < 3 or not sys.argv[1].isdigit():
        print(__doc__, file=sys.stderr)
        return 2
    primary, standby = f"cxp{os.getpid()}", f"cxs{os.getpid()}"
    created = []
    try:
        for namespace in (primary, standby):
            ip("netns", "add", namespace)
            created.append(namespace)
        first, second = attach(primary, "10.72.0.1"), attach(standby, "10.72.0.2")
        words = [word.replace("STANDBY", standby) for word in sys.argv[2:]]
        with subprocess.Popen(["ip", "netns", "exec", primary, *words]) as command:
            signal.signal(signal.SIGTERM, lambda *_: command.terminate())
            relay(first, second, int(sys.argv[1]) / 1000, command)
            return command.returncode
    finally:
        for namespace in created:
            ip("netns", "delete", namespace)


if __name__ == "__main__":
    sys.exit(main())
