// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValidatorsTest {
  private static final Validators VERSION =
      new Validators("\"7\"", Instant.parse("2021-03-04T05:06:07.800Z").toEpochMilli());

  private static int status(String header, String value) {
    return VERSION.status(name -> name.equals(header) ? value : "");
  }

  @Test
  void allThreeFormsOfADateCount() {
    for (String form :
        List.of(
            "Thu, 04 Mar 2021 05:06:%s GMT",
            "Thursday, 04-Mar-21 05:06:%s GMT", "Thu Mar  4 05:06:%s 2021")) {
      assertThat(status("if-modified-since", form.formatted("07"))).as(form).isEqualTo(304);
      assertThat(status("if-unmodified-since", form.formatted("06"))).as(form).isEqualTo(412);
    }
    assertThat(status("if-unmodified-since", "yesterday")).isEqualTo(200);
  }

  @Test
  void theTextBetweenQuotesIsOpaque() {
    for (String other : List.of("\"6,7,8\"", "\"a,*,b\"", "\"W/7\"")) {
      assertThat(status("if-match", other)).as(other).isEqualTo(412);
      assertThat(status("if-none-match", other)).as(other).isEqualTo(200);
    }
  }

  @Test
  void onlyIfNoneMatchComparesWeakly() {
    assertThat(status("if-none-match", "\"6\", W/\"7\"")).isEqualTo(304);
    assertThat(status("if-match", "\"6\", W/\"7\"")).isEqualTo(412);
  }
}
