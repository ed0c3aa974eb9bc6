#!/usr/bin/env python3
"""Lists the shipped libraries that are behind their newest release, as Maven and npm report it.

Run ./calx build first. Exits with 1 if a library is behind without a reason in held-libraries.tsv, if a reason
no longer applies, or if a newest version is unknown.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Iterator
from datetime import date
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
VERSIONS_PLUGIN = "org.codehaus.mojo:versions-maven-plugin:2.23.0"
STABLE_VERSION = re.compile(r"\d{1,4}([.-]\d+)*([.-](Final|RELEASE|jre))?")
# Lock files call these tools for development, but their code ends up in the manual and in the bridge's contracts.
COMPILED_IN = {
    "ui": (),
    "manual": ("@mermaid-js/tiny", "@vueuse/core", "focus-trap", "mark.js", "minisearch", "vitepress", "vue"),
    "services/bridge/contracts": ("@openzeppelin/contracts",),
}


class Library(NamedTuple):
    """A shipped library. `carrier` is the artifact whose jar bundles it, or empty."""

    name: str
    version: str
    carrier: str = ""

    def label(self) -> str:
        """Returns the name by which the report and the table of reasons know it."""
        return f"{self.name} in {self.carrier}" if self.carrier else self.name


class Hold(NamedTuple):
    """Why the libraries whose label matches a shell pattern stay at a version."""

    pattern: str
    version: str
    checked: date
    reason: str


def run_maven(*arguments: str) -> None:
    """Runs the launcher's Maven on the launcher's JDK."""
    script = """root=$0
        for part in common jdk build; do . "$root/packaging/launcher/$part.sh"; done
        need_jdk; need_maven; run_maven -q $as_built "$@" >&2"""
    if subprocess.run(["sh", "-c", script, str(ROOT), *arguments], check=False).returncode:
        sys.exit("Maven failed; has ./calx build run?")


def bundled_in(jar: Path, carrier: Library) -> Iterator[Library]:
    """Yields the libraries of other projects that have left their version inside a jar."""
    group, artifact = carrier.name.split(":")
    with zipfile.ZipFile(jar) as archive:
        for entry in archive.namelist():
            if not entry.endswith(("/pom.properties", "netty.versions.properties")):
                continue
            fields = dict(re.findall(r"^([\w.-]+)=(\S+)", archive.read(entry).decode("latin-1"), re.MULTILINE))
            if fields.get("groupId", group) != group:
                yield Library(f"{fields['groupId']}:{fields['artifactId']}", fields["version"], artifact)
            for key, version in fields.items():
                if key.startswith("netty-") and key.endswith(".version"):
                    yield Library("io.netty:" + key.removesuffix(".version"), version, artifact)


def java_libraries() -> Iterator[Library]:
    """Yields the product's class path, and what those jars bundle."""
    run_maven("-pl", "app", "-am", "-Pproduct,bill-of-materials", "compile")
    for component in json.loads((ROOT / "app/target/bom.json").read_bytes())["components"]:
        if component["group"] != "org.calx":
            library = Library(f"{component['group']}:{component['name']}", component["version"])
            yield library
            for jar in (ROOT / "app/target/lib").glob(f"{component['name']}-{library.version}*.jar"):
                yield from bundled_in(jar, library)


def npm_libraries() -> Iterator[Library]:
    """Yields what the web page, the manual and the contracts are built from."""
    for folder, compiled_in in COMPILED_IN.items():
        for path, package in json.loads((ROOT / folder / "package-lock.json").read_bytes())["packages"].items():
            name = path.rpartition("node_modules/")[2]
            if name in compiled_in or (name and not package.keys() & {"dev", "devOptional", "link"}):
                yield Library(name, package["version"])


def numbers(version: str) -> list[int]:
    """Returns the key by which stable versions are ordered."""
    return [int(number) for number in re.findall(r"\d+", version)]


def newest_in_maven(names: set[str], work: Path) -> dict[str, str]:
    """Returns the newest stable version of each `group:artifact` that Maven knows."""
    # From version 0, every release is an update, so a library without one is unknown and not up to date.
    coordinates = "<groupId>{}</groupId><artifactId>{}</artifactId><version>0</version>"
    managed = "".join(f"<dependency>{coordinates.format(*name.split(':'))}</dependency>" for name in sorted(names))
    (work / "pom.xml").write_text(
        f"<project><modelVersion>4.0.0</modelVersion>{coordinates.format('org.calx', 'shipped')}"
        f"<dependencyManagement><dependencies>{managed}</dependencies></dependencyManagement></project>"
    )
    goal = f"{VERSIONS_PLUGIN}:dependency-updates-report"
    run_maven("-f", str(work / "pom.xml"), goal, "-DdependencyUpdatesReportFormats=xml")
    newest = {}
    for found in ElementTree.parse(work / "target/dependency-updates-report.xml").iterfind(".//{*}groupId/.."):
        versions = [text for text in found.itertext() if text != "0" and STABLE_VERSION.fullmatch(text)]
        if versions:
            newest[f"{found.findtext('{*}groupId')}:{found.findtext('{*}artifactId')}"] = max(versions, key=numbers)
    return newest


def newest_in_npm(names: set[str], work: Path) -> dict[str, str]:
    """Returns the latest version of each package that npm knows."""
    (work / "package.json").write_text(json.dumps({"dependencies": dict.fromkeys(names, "*")}))
    # None is installed, so npm lists them all, and exits with 1.
    listing = subprocess.run(["npm", "outdated", "--json"], cwd=work, stdout=subprocess.PIPE, check=False).stdout
    return {name: found["latest"] for name, found in json.loads(listing or "{}").items() if "latest" in found}


def read_holds(table: Path) -> list[Hold]:
    """Reads the table of reasons. Raises ValueError for a line without four fields or a valid date."""
    rows = [line.split("\t") for line in table.read_text("utf-8").splitlines() if line and not line.startswith("#")]
    return [Hold(pattern, version, date.fromisoformat(day), reason) for pattern, version, day, reason in rows]


def report(libraries: set[Library], newest: dict[str, str], holds: list[Hold]) -> int:
    """Prints what is not at its newest version, and returns the number of findings that need action."""
    findings = []
    held: dict[Hold, list[str]] = {hold: [] for hold in holds}
    for library in sorted(libraries):
        latest = newest.get(library.name)
        if latest and numbers(latest) <= numbers(library.version):
            continue
        reasons = [h for h in holds if h.version == library.version and fnmatchcase(library.label(), h.pattern)]
        if reasons:
            held[reasons[0]].append(latest or "unknown")
        elif latest:
            findings.append(f"behind: {library.label()} {library.version} -> {latest}")
        else:
            findings.append(f"unknown: {library.label()} {library.version}")
    for hold, versions in held.items():
        if versions:
            print(f"held: {hold.pattern} {hold.version} -> {max(versions, key=numbers)}")
            print(f"  {hold.checked}: {hold.reason}")
        else:
            findings.append(f"obsolete reason: {hold.pattern} {hold.version}")
    print(*findings, f"{len(libraries)} libraries, {len(findings)} to act on", sep="\n")
    return len(findings)


def main() -> int:
    """Returns the exit code."""
    argparse.ArgumentParser(description=__doc__).parse_args()
    holds = read_holds(ROOT / "packaging/held-libraries.tsv")
    java, npm = set(java_libraries()), set(npm_libraries())
    with tempfile.TemporaryDirectory() as work:
        newest = newest_in_maven({library.name for library in java}, Path(work))
        newest |= newest_in_npm({library.name for library in npm}, Path(work))
    return 1 if report(java | npm, newest, holds) else 0


if __name__ == "__main__":
    sys.exit(main())
