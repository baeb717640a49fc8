// SPDX-License-Identifier: Apache-2.0
package example.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.client.Call;
import sandstore.junit.SandstoreLab;
import sandstore.junit.WithSandstore;
import sandstore.proto.RequestServed;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

@WithSandstore
class UploadersTest {
  private static final String LOSE_ONE_ANSWER =
      "inject no-retry-cache; inject drop-answer --op PutObject --count 1";

  @Test
  @WithSandstore("up basic")
  void theNaiveUploaderStoresAnInvoiceTwice(SandstoreLab lab) {
    try (S3Client s3 = connect(lab)) {
      lab.run("mkdir /invoices; " + LOSE_ONE_ANSWER);
      assertThat(new NaiveUploader(s3, "invoices").upload("tea")).isEqualTo(2);
      assertThat(lab.run("cat /invoices/1; cat /invoices/2")).isEqualTo("tea\ntea");
      assertThat(lab.requests())
          .extracting(RequestServed::getStatus)
          .containsExactly(200, 412, 200);
    }
  }

  @Test
  void theCarefulUploaderStoresEachInvoiceOnce(SandstoreLab lab) throws InterruptedException {
    try (S3Client s3 = connect(lab)) {
      CarefulUploader uploader = new CarefulUploader(s3, "invoices");
      lab.run("mkdir /invoices; " + LOSE_ONE_ANSWER);
      assertThat(uploader.upload("tea")).isEqualTo(1);
      lab.run("kill leader");
      assertThat(uploader.upload("cake")).isEqualTo(2);
      assertThat(lab.client().stat("/invoices", Call.DEFAULT).getInfo().getFilesBelow())
          .isEqualTo(2);
    }
  }

  private static S3Client connect(SandstoreLab lab) {
    return S3Client.builder()
        .endpointOverride(lab.s3().uri())
        .forcePathStyle(true)
        .region(Region.US_EAST_1)
        .credentialsProvider(
            () -> AwsBasicCredentials.create(lab.s3().accessKey(), lab.s3().secretKey()))
        .build();
  }
}
