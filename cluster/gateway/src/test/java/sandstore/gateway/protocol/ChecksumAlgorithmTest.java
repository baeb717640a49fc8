package sandstore.gateway.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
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
}
