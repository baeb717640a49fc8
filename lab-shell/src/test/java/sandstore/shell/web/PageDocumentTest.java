// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PageDocumentTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " ~ ",
      quoteCharacter = '#',
      textBlock =
          """
          const {a, b} = f(x => x - -1); // why ~ const{a,b}=f(x=>x - -1);
          return /** @type {Node} */ (a ? b : c) ~ return(a?b:c)
          f('a, \\' b // c', d) ~ f('a, \\' b // c',d)
          f(a, `x = ${g(`y, z`)}`, b) ~ f(a,`x = ${g(`y, z`)}`, b)
          a = /[, ']/.test(b) ~ a=/[, ']/.test(b)
          """)
  void aScriptLosesOnlyCommentsAndSpacesOutsideItsLiterals(String line, String shortened) {
    assertThat(PageDocument.shorten(line)).isEqualTo(shortened);
  }
}
