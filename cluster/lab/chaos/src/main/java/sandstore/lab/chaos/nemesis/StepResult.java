package sandstore.lab.chaos.nemesis;

/**
 * The result of one step.
 *
 * @param step the step, with its placeholders replaced
 * @param beganNanos the {@link System#nanoTime} before its first command
 * @param endedNanos the time after its last command; 0 while the fault is active
 * @param seen whether an event showed its effect
 * @param problem why it could not begin or end; otherwise empty
 */
public record StepResult(
    ScheduleStep step, long beganNanos, long endedNanos, boolean seen, String problem) {
  /** Whether the fault has not ended yet. */
  public boolean active() {
    return endedNanos == 0;
  }
}
