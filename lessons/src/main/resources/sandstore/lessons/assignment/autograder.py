"""Classroom 50 runs this in a student's checkout. It runs the student's programs, and writes result.json."""

import hashlib
import http.client
import io
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
import zipfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
LAB = "@LAB@"
SHA256 = "@SHA256@"
# The web folder that has the lab. If it is empty, that is a release in the teacher's organization.
ADDRESS = "@ADDRESS@"
OPTIONS = "@OPTIONS@"


class NoGradeError(Exception):
    """A fault of the autograder. Classroom 50 records no score then."""


def student_ids() -> list[str]:
    """The GitHub names that the work may have: whose repository this is, and who has pushed."""
    ending = os.environ.get("GITHUB_REPOSITORY", "").rpartition(f"-{os.environ.get('ASSIGNMENT', '')}-")[2]
    names = (os.environ.get("OWNER", ending), os.environ.get("GITHUB_ACTOR", ""))
    return [name for name in names if re.fullmatch(r"\w[\w-]*", name)]


def download_lab() -> bytes:
    """Tries three times."""
    server = os.environ.get("GITHUB_SERVER_URL", "https://github.com")
    organization = os.environ.get("GITHUB_REPOSITORY", "").partition("/")[0]
    release = f"{server}/{organization}/sandstore-lab-files/releases/download/{Path(LAB).stem}"
    address = f"{ADDRESS or release}/{LAB}"
    problem = ""
    for pause in (0, 1, 2):
        time.sleep(pause)
        try:
            with urllib.request.urlopen(address, timeout=30) as response:
                return bytes(response.read())
        except (OSError, http.client.HTTPException) as error:
            problem = str(error)
    raise NoGradeError(f"could not download {address} ({problem}). The teacher must publish that file.")


def unpack_lab(folder: Path) -> None:
    """On the teacher's machine the file is beside this folder, so she can try the autograder there."""
    beside = HERE.parent / LAB
    packed = beside.read_bytes() if beside.is_file() else download_lab()
    if hashlib.sha256(packed).hexdigest() != SHA256:
        raise NoGradeError(f"{LAB} has the wrong SHA-256. The teacher must publish that file again.")
    with zipfile.ZipFile(io.BytesIO(packed)) as files:
        files.extractall(folder)


def grade(scratch: Path, result: Path) -> None:
    """The student can read the log, so it gets none of the lab's grades, which are for the teacher."""
    unpack_lab(scratch)
    (scratch / "assignment.zip").symlink_to(HERE / "assignment.zip")
    (scratch / "work").symlink_to(Path.cwd())
    line = f"assignment grade assignment.zip work --run-programs {OPTIONS} --for classroom50 --report work/result.json"
    line += "".join(f" --student {name}" for name in student_ids())
    command = ["sh", "lab/lab-shell/lab", "--home", "home", "-c", line]
    environment = {**os.environ, "LAB_ARCHIVES": "never"}
    lab = subprocess.run(command, cwd=scratch, env=environment, capture_output=True, check=False)
    if not result.exists():  # then the lab has printed no grade either
        raise NoGradeError((lab.stdout + lab.stderr).decode(errors="replace"))
    for test in json.loads(result.read_bytes())["tests"]:
        print(f"{test['score']} of {test['max-score']}: {test['test-name']}")
        for reason in test["output"].splitlines():
            print(f"  - {reason}")


def main() -> int:
    """Returns 0 whenever there is a grade, as Classroom 50 requires."""
    result = Path("result.json")
    result.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        try:
            grade(Path(scratch), result)
        except NoGradeError as error:
            print(f"This is no grade: {error}", file=sys.stderr)
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
