// SPDX-License-Identifier: Apache-2.0
package example.invoices;

import java.util.Map;
import java.util.UUID;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Marks each upload, so that it recognizes its own object after a 412. */
public record CarefulUploader(S3Client s3, String bucket) {
  /** Returns the number of the invoice. */
  public int upload(String invoice) {
    Map<String, String> mark = Map.of("upload", UUID.randomUUID().toString());
    int number = 1;
    while (!claim(Integer.toString(number), invoice, mark)) {
      number++;
    }
    return number;
  }

  private boolean claim(String key, String invoice, Map<String, String> mark) {
    try {
      s3.putObject(
          put -> put.bucket(bucket).key(key).metadata(mark).ifNoneMatch("*"),
          RequestBody.fromString(invoice));
      return true;
    } catch (S3Exception e) {
      if (e.statusCode() != 412) {
        throw e;
      }
      return s3.headObject(head -> head.bucket(bucket).key(key)).metadata().equals(mark);
    }
  }
}
