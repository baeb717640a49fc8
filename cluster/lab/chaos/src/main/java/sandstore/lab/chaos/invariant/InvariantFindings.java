package sandstore.lab.chaos.invariant;

/** Receives the results of an invariant's checks. */
public interface InvariantFindings {
  /**
   * Reports a violation.
   *
   * @param events the numbers of the events that show it
   */
  void broken(String sentence, long... events);

  /** Reports that a check has no verdict. That does not count as a pass. */
  void unknown(String sentence);
}
