package sandstore.wire.settings;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.node.LoneNode;

class NodeSettingsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/home/müller",
        "/home/東京/\uD83D\uDE00",
        "/a b/ leading/trailing ",
        "/100%/#1/a=b:c!/it's \"it\"",
        "/back\\slash/\\u0041",
        "/-/~"
      })
  void anyHomeIsReadAsItWasWritten(String home) {
    NodeSettings settings = LoneNode.settings(Path.of(home), true);

    byte[] text = settings.toBytes();

    assertThat(NodeSettings.of(text)).isEqualTo(settings);
    assertThat(US_ASCII.newEncoder().canEncode(new String(text, UTF_8))).isTrue();
  }
}
