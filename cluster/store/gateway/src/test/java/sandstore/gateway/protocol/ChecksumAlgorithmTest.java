package sandstore.gateway.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChecksumAlgorithmTest {
  /** The check values of the catalogue of CRCs by Greg Cook. */
  @ParameterizedTest
  @CsvSource({"CRC32,cbf43926", "CRC32C,e3069283", "CRC64NVME,ae8b14860a799888"})
  void crcsHaveTheirPublishedCheckValues(ChecksumAlgorithm algorithm, String value) {
    assertThat(
            HexFormat.of()
                .formatHex(
                    algorithm.begin().digest("123456789".getBytes(StandardCharsets.US_ASCII))))
        .isEqualTo(value);
  }

  @Test
  void crc64OfManyBytesEqualsThatOfSingleBytes() {
    byte[] bytes = new byte[100];
    new Random(1).nextBytes(bytes);
    Crc64Nvme single = new Crc64Nvme();
    for (int length = 1; length < bytes.length; length++) {
      single.update(bytes[length]);
      Crc64Nvme many = new Crc64Nvme();
      many.update(bytes, 1, length);
      assertThat(many.getValue()).isEqualTo(single.getValue());
    }
  }

  @ParameterizedTest
  @CsvSource({"CRC32", "CRC32C", "CRC64NVME"})
  void theCrcsOfTwoPartsGiveThatOfTheWhole(ChecksumAlgorithm algorithm) {
    byte[] bytes = new byte[70_001];
    new Random(1).nextBytes(bytes);
    for (int cut : new int[] {0, 1, 4_096, 70_000, bytes.length}) {
      byte[] first = algorithm.begin().digest(Arrays.copyOf(bytes, cut));
      byte[] second = algorithm.begin().digest(Arrays.copyOfRange(bytes, cut, bytes.length));
      assertThat(algorithm.join(first, second, bytes.length - cut))
          .isEqualTo(algorithm.begin().digest(bytes));
    }
  }
}
