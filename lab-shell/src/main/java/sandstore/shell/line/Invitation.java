package sandstore.shell.line;

/**
 * An offer before the first prompt. Enter accepts it, and other text is run as a command.
 *
 * @param question the text of the offer, with styles
 * @param line runs if the user accepts
 */
public record Invitation(String question, String line) {}
