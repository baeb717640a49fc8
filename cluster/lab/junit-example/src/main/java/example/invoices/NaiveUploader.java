// SPDX-License-Identifier: Apache-2.0
package example.invoices;

import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Believes that a 412 means another writer. But the SDK retries, and can meet its own first
 * attempt.
 */
public record NaiveUploader(S3Client s3, String bucket) {
  /** Returns the number of the invoice. */
  public int upload(String invoice) {
    for (int number = 1; ; number++) {
      String key = Integer.toString(number);
      try {
        s3.putObject(
            put -> put.bucket(bucket).key(key).ifNoneMatch("*"), RequestBody.fromString(invoice));
        return number;
      } catch (S3Exception e) {
        if (e.statusCode() != 412) {
          throw e;
        }
      }
    }
  }
}
