package sandstore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

final class UriTextTest {
  @Test
  void aPathIsUtf8WithOrWithoutEscapes() {
    assertThat(UriText.decode("/a+b")).isEqualTo("/a+b");
    assertThat(UriText.decode("/a+%C3%A9")).isEqualTo("/a+\u00e9");
    assertThat(UriText.decode("/\u00c3\u00a9")).isEqualTo("/\u00e9");
    assertThatIllegalArgumentException().isThrownBy(() -> UriText.decode("/\u00e9"));
  }
}
