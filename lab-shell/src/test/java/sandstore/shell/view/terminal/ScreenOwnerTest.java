// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import sandstore.shell.view.screen.CardScreen;
import sandstore.shell.view.screen.ReplyArea;

/** One thread owns the state of a view, so that state has no means to be shared. */
final class ScreenOwnerTest {
  /** The queue, the other threads, and the flags of signal handlers. */
  private static final Set<Class<?>> SHARED =
      Set.of(
          ScreenInbox.class,
          CardPoller.class,
          LineWorker.class,
          EditorLoop.class,
          JLineTerminal.class);

  private static List<Class<?>> owned()
      throws IOException, URISyntaxException, ClassNotFoundException {
    List<Class<?>> all = new ArrayList<>(List.of(ReplyArea.class, CardScreen.class));
    Path watch = Path.of(Watch.class.getResource("Watch.class").toURI());
    try (var files = Files.newDirectoryStream(watch.getParent(), "*.class")) {
      for (Path file : files) {
        all.add(
            Class.forName(
                Watch.class.getPackageName() + "." + MoreFiles.getNameWithoutExtension(file)));
      }
    }
    all.removeIf(type -> SHARED.contains(type.getNestHost()));
    return all;
  }

  @Test
  void theStateHasNoVolatileFieldsAndNoLocks() throws Exception {
    assertThat(owned())
        .contains(CommandBar.class)
        .allSatisfy(type -> {
          assertThat(type.getDeclaredFields())
              .filteredOn(field -> !field.isSynthetic())
              .noneMatch(field -> Modifier.isVolatile(field.getModifiers()))
              .noneMatch(field ->
                  field.getType().getName().matches("java.util.concurrent.(atomic|locks).*"));
          assertThat(type.getDeclaredMethods())
              .noneMatch(method -> Modifier.isSynchronized(method.getModifiers()));
        });
  }

  @Test
  void theOtherThreadsCannotReachTheState() throws Exception {
    List<Class<?>> owned = owned();
    for (Class<?> type : SHARED) {
      assertThat(type.getDeclaredFields()).noneMatch(field -> owned.contains(field.getType()));
    }
  }
}
