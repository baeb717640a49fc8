"""Classroom 50 runs this in a student's checkout. It runs the student's programs, and writes result.json."""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent


def student_ids() -> list[str]:
    """The GitHub names that the work may have: who has pushed, and whose repository this is."""
    ending = os.environ.get("GITHUB_REPOSITORY", "").rpartition(f"-{os.environ.get('ASSIGNMENT', '')}-")[2]
    return [name for name in (ending, os.environ.get("GITHUB_ACTOR", "")) if re.fullmatch(r"\w[\w-]*", name)]


def main() -> int:
    """Returns 0 whenever there is a grade, as Classroom 50 requires."""
    result = Path("result.json")
    result.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "assignment.zip").symlink_to(HERE / "assignment.zip")
        Path(scratch, "work").symlink_to(Path.cwd())
        line = "assignment grade assignment.zip work --run-programs --for classroom50 --report work/result.json"
        line += "".join(f" --student {name}" for name in student_ids())
        launcher = HERE / "lab" / "lab-shell" / "lab"
        command = ["sh", str(launcher), "--home", "home", "-c", line]
        subprocess.run(command, cwd=scratch, env={**os.environ, "LAB_ARCHIVES": "never"}, check=False)
    return 0 if result.exists() else 1


if __name__ == "__main__":
    sys.exit(main())
