package sandstore.shell;

/** The lab cannot start. The message is one line that says what to do. */
final class StartException extends Exception {
  StartException(String message) {
    super(message);
  }
}
