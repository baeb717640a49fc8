# SPDX-License-Identifier: Apache-2.0
"""An uploader with a retry bug, and a test that finds the bug under the faults of faults.lab."""

import os
import uuid

import boto3
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

s3 = boto3.client("s3", endpoint_url=os.environ["AWS_ENDPOINT_URL"], config=Config(retries={"total_max_attempts": 1}))


def upload(invoice: bytes) -> None:
    """Stores an invoice. The bug: each attempt has a new key, although a failed attempt may have happened."""
    for _ in range(10):
        try:
            s3.put_object(Bucket="invoices", Key=str(uuid.uuid4()), Body=invoice)
            return
        except (BotoCoreError, ClientError):
            continue
    raise TimeoutError("ten attempts have failed")


def test_each_invoice_is_stored_once() -> None:
    for invoice in b"tea", b"cake", b"milk":
        upload(invoice)
    assert s3.list_objects_v2(Bucket="invoices")["KeyCount"] == 3
