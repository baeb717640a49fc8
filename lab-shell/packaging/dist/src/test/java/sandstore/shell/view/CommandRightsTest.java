// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.RemoteLimits;
import sandstore.lab.Rights;

class CommandRightsTest {
  private final CommandCatalog catalog = CommandCatalog.load();

  @Command(name = "ls", headerHeading = "Looking")
  private static final class WithoutRights {}

  @Test
  void nameAndHeadingGiveNoRights() {
    CommandSpec command = CommandSpec.forAnnotatedObject(new WithoutRights());
    assertThat(RemoteLimits.allows(command)).isFalse();
    assertThat(RemoteLimits.onlyReads(command)).isFalse();
    assertThat(CommandCatalog.rights(command).effect()).isEqualTo(Rights.Effect.OTHER);
  }

  @Test
  void everyCommandDeclaresItsRights() {
    assertThat(names(c -> !c.userObject().getClass().isAnnotationPresent(Rights.class))).isEmpty();
  }

  @Test
  void keysProgramsAndLessonsStayLocal() {
    assertThat(String.join(" ", names(c -> !RemoteLimits.allows(c))))
        .isEqualTo(
            "answer back certs compare course drill exercise figures hint history init join lesson next puzzle retry review serve show skip soak solution task");
  }

  @Test
  void aReadOnlyKeyOnlyLooks() {
    assertThat(String.join(" ", names(RemoteLimits::onlyReads)))
        .isEqualTo(
            "as cat cd chunks clear describe df du events held help log ls messages metrics pwd stat status votes watch why");
  }

  private List<String> names(Predicate<CommandSpec> test) {
    return catalog.names().stream()
        .filter(name -> test.test(catalog.spec(name).orElseThrow()))
        .toList();
  }
}
