// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.consent;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;

/**
 * Gets the user's consent for one command, and remembers it.
 *
 * @param notes shows a line to the user
 */
public record ProgramConsent(ConsentStore store, ConsentDialog dialog, Consumer<String> notes) {
  /** The option with which a script agrees. */
  public static final String OPTION = "--run-programs";

  private static final Splitter SHELL_WORDS =
      Splitter.on(CharMatcher.whitespace().or(CharMatcher.anyOf("'\";&|"))).omitEmptyStrings();

  /**
   * Returns if all programs may start. It asks once for those that the home does not know.
   *
   * @param subject what wants to start them, such as {@code week1.experiment}
   * @throws UsageException if the user does not agree, or cannot be asked
   */
  public void require(String subject, List<NamedProgram> programs)
      throws IOException, InterruptedException {
    List<NamedProgram> unknown = programs.stream().filter(one -> !store.allows(one)).toList();
    if (unknown.isEmpty()) {
      return;
    }
    confirm(
        subject + " wants to run, with your permissions",
        unknown.stream().map(NamedProgram::description).distinct().toList());
    for (NamedProgram program : unknown) {
      store.accept(program);
    }
  }

  /**
   * Asks each time, and remembers nothing.
   *
   * @param claim the words before the programs, without a colon
   * @param programs one line for each; at least one
   * @throws UsageException if the user does not agree, or cannot be asked
   */
  public void confirm(String claim, List<String> programs) throws InterruptedException {
    if (dialog == ConsentDialog.Fixed.UNAVAILABLE) {
      String more = programs.size() == 1 ? "" : " (and " + (programs.size() - 1) + " more)";
      throw new UsageException(
          Style.sanitize("nothing was started: " + claim + ": " + programs.getFirst() + more),
          "read it first; to agree, add " + OPTION);
    }
    notes.accept(Style.WARN.of(Style.sanitize(claim) + ":"));
    programs.forEach(program -> notes.accept("  " + Style.sanitize(program)));
    if (!dialog.ask("Run " + (programs.size() == 1 ? "it" : "them") + "? [y/N]")) {
      throw new UsageException("nothing was started, because you did not agree");
    }
  }

  /**
   * Records a file that the user has made or started herself. Her command has not failed if the
   * home cannot record that.
   */
  public void rememberOwn(Path file) {
    try {
      store.addOwn(file);
    } catch (IOException e) {
      notes.accept(
          Style.sanitize(
              "the home cannot remember that %s is yours, so the lab may ask: %s"
                  .formatted(file.getFileName(), ErrorText.of(e))));
    }
  }

  /** The same for each file of a folder that the user's shell line names. */
  public void rememberOwnIn(Path folder, String shellLine) {
    SHELL_WORDS
        .splitToStream(shellLine)
        .map(word -> new File(folder.toFile(), word))
        .filter(File::isFile)
        .forEach(file -> rememberOwn(file.toPath()));
  }
}
