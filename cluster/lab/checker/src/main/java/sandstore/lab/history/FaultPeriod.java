package sandstore.lab.history;

/**
 * The period in which one fault was active.
 *
 * @param description a description, such as {@code node1 is paused}
 * @param from a moment on the clock of the operations
 * @param to {@link Operation#NEVER} if the fault never ended
 */
public record FaultPeriod(String description, long from, long to) {}
