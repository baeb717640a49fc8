package sandstore.lab;

import sandstore.lab.reply.CommandResult;

/** Ends a command with the result of another command that it ran or waited for. */
final class DelegatedOutcomeException extends RuntimeException {
  private final transient CommandResult result;

  DelegatedOutcomeException(CommandResult result) {
    super(result.message());
    this.result = result;
  }

  CommandResult result() {
    return result;
  }
}
