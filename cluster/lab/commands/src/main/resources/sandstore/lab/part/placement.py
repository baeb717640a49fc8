# SPDX-License-Identifier: Apache-2.0
from typing import Any


def decide(question: dict[str, Any]) -> dict[str, Any]:
    """Takes the first nodes. It works, but the other nodes stay empty."""
    names = [node["name"] for node in question["nodes"]]
    return {"nodes": names[: question["copies"]], "reason": "the first nodes"}
