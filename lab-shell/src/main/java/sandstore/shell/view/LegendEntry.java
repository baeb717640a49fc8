package sandstore.shell.view;

/**
 * The meaning of a sign in a view.
 *
 * @param sign as it is drawn, or an example; at most 14 columns
 * @param meaning at most one sentence
 */
public record LegendEntry(String sign, String meaning) {}
