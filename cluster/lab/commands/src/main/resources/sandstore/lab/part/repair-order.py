# SPDX-License-Identifier: Apache-2.0
from typing import Any


def decide(question: dict[str, Any]) -> dict[str, Any]:
    """All chunks are equally urgent, so a chunk with one copy waits behind those with two."""
    return {"priority": 0, "reason": "in the order of arrival"}
