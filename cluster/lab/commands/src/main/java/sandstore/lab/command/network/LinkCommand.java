package sandstore.lab.command.network;

import sandstore.lab.LabCommand;

/** A command that takes a link. Its arrow begins with a dash, and is no option. */
interface LinkCommand extends LabCommand {
  @Override
  default boolean allowsDashArguments() {
    return true;
  }
}
