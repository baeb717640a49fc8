# SPDX-License-Identifier: Apache-2.0
from typing import Any


def decide(question: dict[str, Any]) -> dict[str, Any]:
    """Retries at once. Clients that fail together then keep getting in the way of each other."""
    return {"pause_ms": 0, "reason": "no pause"}
