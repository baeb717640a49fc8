// SPDX-License-Identifier: Apache-2.0
package com.alipay.sofa.jraft.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** After an upgrade of JRaft, this test names a private member that has changed. */
class JRaftUpgradeTest {
  /** {@link PrivateMembers} looks up all its members when it is initialized. */
  @Test
  void jraftHasEachPrivateMemberThatWeUse() {
    assertThatCode(() -> Class.forName(PrivateMembers.class.getName()))
        .as("adapt PrivateMembers to this version of JRaft")
        .doesNotThrowAnyException();
  }

  /** A member that another class looks up would escape the test above. */
  @Test
  void noOtherClassLooksUpAPrivateMember() throws IOException {
    Pattern lookUp =
        Pattern.compile(
            "getDeclared(Field|Method|Constructor)|privateLookupIn|PrivateMembers\\.field");
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".java")).map(Path::toFile))
          .filteredOn(file -> lookUp.matcher(contentOf(file, UTF_8)).find())
          .extracting(File::getName)
          .containsExactly("PrivateMembers.java");
    }
  }

  @Test
  void aMissingMemberIsNamed() {
    assertThatThrownBy(() -> PrivateMembers.field(NodeImpl.class, "renamedTerm"))
        .isInstanceOf(LinkageError.class)
        .hasMessageContainingAll("JRaft", "renamedTerm");
  }
}
