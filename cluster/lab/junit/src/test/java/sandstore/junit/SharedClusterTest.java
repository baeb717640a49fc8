// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;

/** A parameter of {@code @BeforeAll} chooses one cluster for the class. */
@WithSandstore("up basic")
final class SharedClusterTest {
  @BeforeAll
  static void prepare(SandstoreLab lab) {
    lab.run("put --text tea /shared");
  }

  @RepeatedTest(2)
  void eachTestSeesThePreparedFile(SandstoreLab lab) {
    assertThat(lab.run("cat /shared")).isEqualTo("tea");
  }
}
