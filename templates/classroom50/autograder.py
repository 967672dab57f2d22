#!/usr/bin/env python3
"""Grades one submission for Classroom 50 with the labs beside this file.

Exits with 0 when there is a verdict, whatever it is: it is in result.json, which is kept current. Tests for which the time
did not suffice earn nothing. Any other exit code, without a result.json, means that the infrastructure failed, and
costs nobody a point.
"""

import hashlib
import json
import os
import platform
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from urllib.request import urlopen

HERE = Path(__file__).resolve().parent
# What a student has committed under these names is no result.
RESULTS = {"classroom50": Path("result.json"), "classroom50-release": Path("release-body.md")}
# Exit codes of labs for a bad configuration, and for a fault of its own.
FAULTS = (2, 3)
NODE_MACHINES = {"x86_64": "x64", "aarch64": "arm64"}
DOWNLOAD_S = 60


def settings():
    pairs = (line.split("=", 1) for line in (HERE / "labs.env").read_text().splitlines() if "=" in line)
    return {name: value.strip('"') for name, value in pairs}


def node_major(folder):
    """0 without a Node that starts. In the student's folder, a version manager would let the student choose."""
    try:
        answer = subprocess.run(["node", "--version"], capture_output=True, text=True, check=True, cwd=folder)
        return int(answer.stdout.lstrip("v").split(".")[0])
    except (OSError, ValueError, subprocess.CalledProcessError):
        return 0


def download_node(version, folder):
    """Returns the folder of its programs."""
    machine = NODE_MACHINES.get(platform.machine(), platform.machine())
    name = f"node-v{version}-{platform.system().lower()}-{machine}"
    release = f"{os.environ.get('NODEJS_ORG_MIRROR', 'https://nodejs.org/dist')}/v{version}"
    with urlopen(f"{release}/{name}.tar.gz", timeout=DOWNLOAD_S) as answer:
        archive = answer.read()
    with urlopen(f"{release}/SHASUMS256.txt", timeout=DOWNLOAD_S) as answer:
        if f"{hashlib.sha256(archive).hexdigest()}  {name}.tar.gz" not in answer.read().decode().splitlines():
            raise ValueError("the download has a wrong checksum")
    subprocess.run(["tar", "-xzf", "-"], input=archive, check=True, cwd=folder)
    return Path(folder) / name / "bin"


def provide_node(folder):
    """Classroom 50 sets up Node only if the assignment asks for it, and the runner's own may be too old."""
    version = settings()["NODE_VERSION"]
    major = int(version.split(".")[0])
    if node_major(folder) >= major:
        return True
    try:
        os.environ["PATH"] = f"{download_node(version, folder)}{os.pathsep}{os.environ['PATH']}"
        if node_major(folder) >= major:
            return True
        reason = "it does not start here, and needs glibc 2.28 and libatomic"
    except Exception as error:  # Whatever has failed, the remedy is the same.
        reason = error
    print(f"the runner lacks Node {major}, and {version} could not be installed: {reason}", file=sys.stderr)
    print(f'the staff must give this assignment "runtime": {{ "node": "{major}" }}', file=sys.stderr)
    return False


def install(folder):
    """Returns the command. LABS_COMMAND names one that is installed already."""
    if "LABS_COMMAND" in os.environ:
        return os.environ["LABS_COMMAND"]
    quiet = ["--no-audit", "--no-fund", "--loglevel=error"]
    subprocess.run(["npm", "install", *quiet, "--prefix", folder, str(HERE / "labs.tgz")], check=True, cwd=folder)
    return str(Path(folder) / "node_modules" / ".bin" / "labs")


def environment():
    """Pins Go, which fetches the named release itself. A runner's own Go changes without notice."""
    version = settings().get("GO_VERSION", "")
    return {**os.environ, "GOTOOLCHAIN": f"go{version}"} if version else None


def has_verdict(status, report):
    """A result has no blank score, so a test that labs could not judge would count as a failure."""
    if status in FAULTS or not all(path.is_file() for path in [report, *RESULTS.values()]):
        return False
    statuses = {run["status"] for part in json.loads(report.read_bytes())["parts"] for run in part["tests"]}
    return status in (0, 1) or (statuses != {"skipped"} and not statuses & {"inconclusive", "harness-error"})


def remove_results():
    for path in RESULTS.values():
        path.unlink(missing_ok=True)


def main():
    deadline = time.monotonic() + int(settings()["TIMEOUT_S"])
    remove_results()
    with tempfile.TemporaryDirectory() as folder:
        if not provide_node(folder):
            return 3
        command = [install(folder), "ci", *settings()["LABS_PARTS"].split(), "--find-code"]
        command += ["--config", str(HERE / "grading.config.json"), "--submission", ".", "--reports", folder]
        command += [word for name, path in RESULTS.items() for word in ("--report", f"{name}={path}")]
        command += ["--stop-after", str(max(1, int(deadline - time.monotonic())))]
        if settings()["REFEREE_S"]:
            command += ["--referee-budget", settings()["REFEREE_S"]]
        status = subprocess.run(command, check=False, env=environment()).returncode
        if has_verdict(status, Path(folder) / "report.json"):
            return 0
    remove_results()
    print(f"labs ended with exit code {status}: no verdict on this submission", file=sys.stderr)
    return status if status > 1 else 3


if __name__ == "__main__":
    sys.exit(main())
