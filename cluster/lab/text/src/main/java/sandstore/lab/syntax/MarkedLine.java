// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.syntax;

import java.util.List;
import sandstore.lab.reply.CommandResult;

/**
 * A line that says how it must end. After {@code "! "} it must fail, after {@code "? "} it may end
 * in any way, and without a mark it must succeed.
 */
public record MarkedLine(String written) implements ScriptLine {
  public static List<MarkedLine> all(List<String> written) {
    return written.stream().map(MarkedLine::new).toList();
  }

  public boolean mustFail() {
    return written.startsWith("! ");
  }

  private boolean mayFail() {
    return written.startsWith("? ");
  }

  @Override
  public String text() {
    return mustFail() || mayFail() ? written.substring(2) : written;
  }

  @Override
  public boolean allows(CommandResult result) {
    return mayFail() || (mustFail() ? result.hasFailed() : result.status() == 0);
  }
}
