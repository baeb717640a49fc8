// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GradescopeJavaTest {
  @TempDir Path home;

  @Test
  void aJavaMustFitTheCLibraryOfUbuntu2204() throws IOException {
    program("bin/java", "/lib64/ld-linux-x86-64.so.2");
    program("lib/server/libjvm.so", "GLIBC_2.2.5\0GLIBC_2.4\0GLIBC_2.35\0GLIBC_PRIVATE");
    assertThatCode(() -> GradescopeJava.require(home)).doesNotThrowAnyException();

    for (String newer : new String[] {"GLIBC_2.36", "GLIBC_ABI_DT_RELR"}) {
      program("lib/server/libjvm.so", "GLIBC_2.4\0" + newer);
      assertThatThrownBy(() -> GradescopeJava.require(home)).hasMessageContaining("needs " + newer);
    }
    program("bin/java", "/lib/ld-musl-x86_64.so.1");
    assertThatThrownBy(() -> GradescopeJava.require(home))
        .hasMessageContaining("another C library");
  }

  /** The header of an ELF file for x86-64, and a table of names. */
  private void program(String name, String names) throws IOException {
    MoreFiles.createParentDirectories(home.resolve(name));
    Files.writeString(home.resolve(name), "\177ELF\2" + "\0".repeat(13) + ">\0\0" + names + "\0");
  }
}
