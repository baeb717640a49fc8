package sandstore.lessons.engine.input;

import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Rights;

/** Finds the commands that can change the outcome of a prediction. */
public final class FaultCommands {

  private FaultCommands() {}

  public static boolean changes(CommandSpec command) {
    Rights.Effect effect = CommandCatalog.rights(command).effect();
    return effect == Rights.Effect.FAULT || effect == Rights.Effect.WRITES_FILES;
  }
}
