// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lab.LabSettings;
import sandstore.lab.output.PathRedactor;

/** Finds the local folders of a command, which its output files must not name. */
public final class CallerPaths {
  private CallerPaths() {}

  /** An attached terminal has another working folder than the lab. */
  public static PathRedactor of(CommandContext context) {
    LabSettings settings = context.lab().settings();
    return new PathRedactor(
        List.of(settings.home(), context.lab().home()),
        List.of(settings.workingFolder(), context.local(".")));
  }
}
