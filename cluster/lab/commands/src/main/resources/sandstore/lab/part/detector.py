# SPDX-License-Identifier: Apache-2.0
from typing import Any


def decide(question: dict[str, Any]) -> dict[str, Any]:
    """One short timeout. It notices a crash quickly, but also suspects a peer that is only late."""
    return {"suspect_after_ms": 400, "dead_after_ms": 3000, "reason": "400 ms of silence"}
