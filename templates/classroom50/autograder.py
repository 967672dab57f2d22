#!/usr/bin/env python3
"""Grades one submission for Classroom 50 with the labs beside this file.

Exits with 0 when there is a verdict, whatever it is: it is in result.json. Any other exit code, without a result.json,
means that the infrastructure failed, and costs nobody a point.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
# What a student has committed under these names is no result.
RESULTS = {"classroom50": Path("result.json"), "classroom50-release": Path("release-body.md")}
# Exit codes of labs: all passed, a test failed. Others: bad configuration, harness at fault, undecided.
VERDICTS = (0, 1)


def settings():
    pairs = (line.split("=", 1) for line in (HERE / "labs.env").read_text().splitlines() if "=" in line)
    return {name: value.strip('"') for name, value in pairs}


def install(folder):
    """Returns the command. LABS_COMMAND names one that is installed already."""
    if "LABS_COMMAND" in os.environ:
        return os.environ["LABS_COMMAND"]
    quiet = ["--no-audit", "--no-fund", "--loglevel=error"]
    subprocess.run(["npm", "install", *quiet, "--prefix", folder, str(HERE / "labs.tgz")], check=True, cwd=folder)
    return str(Path(folder) / "node_modules" / ".bin" / "labs")


def environment():
    """Pins Go, which fetches the named release itself since 1.21. A runner's own Go changes without notice."""
    version = settings().get("GO_VERSION", "")
    can_fetch = version != "" and int(re.match(r"1\.(\d+)", version)[1]) >= 21
    return {**os.environ, "GOTOOLCHAIN": f"go{version}"} if can_fetch else None


def main():
    for path in RESULTS.values():
        path.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        reports = {name: Path(folder) / path for name, path in RESULTS.items()}
        command = [install(folder), "ci", *settings()["LABS_PARTS"].split(), "--find-code"]
        command += ["--config", str(HERE / "grading.config.json"), "--submission", ".", "--reports", folder]
        command += [word for name, path in reports.items() for word in ("--report", f"{name}={path}")]
        status = subprocess.run(command, check=False, env=environment()).returncode
        if status not in VERDICTS or not all(path.is_file() for path in reports.values()):
            print(f"labs ended with exit code {status}: no verdict on this submission", file=sys.stderr)
            return status if status > 1 else 3
        for name, path in reports.items():
            shutil.copyfile(path, RESULTS[name])
    return 0


if __name__ == "__main__":
    sys.exit(main())
