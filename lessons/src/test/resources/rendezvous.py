"""A placement that reaches the goal of its exercise: rendezvous hashing."""

import hashlib
import json
import sys


def weight(chunk: object, node: str) -> bytes:
    """The nodes with the lowest weights for a chunk store it."""
    return hashlib.sha256(f"{chunk} {node}".encode()).digest()


for line in sys.stdin:
    question = json.loads(line)
    ranked = sorted((weight(question["chunk"], node["name"]), node["name"]) for node in question["nodes"])
    print(json.dumps({"nodes": [name for _, name in ranked[: question["copies"]]]}), flush=True)
