# SPDX-License-Identifier: Apache-2.0
from typing import Any


def decide(question: dict[str, Any]) -> dict[str, Any]:
    """Always reads the first replica of the list, however slow it is, and never hedges."""
    return {"nodes": [question["replicas"][0]["name"]], "reason": "first in the list"}
