// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ProgramCallTest {
  @Test
  void nodesGetAClassPathThatWorksInTheirOwnFolders() {
    Path here = Path.of("").toAbsolutePath();

    assertThat(ProgramCall.absolute("target/classes:/opt/a.jar:lib/*:"))
        .isEqualTo("%s/target/classes:/opt/a.jar:%s/lib/*:%s", here, here, here);
  }
}
