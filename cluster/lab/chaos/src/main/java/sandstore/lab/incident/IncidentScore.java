package sandstore.lab.incident;

/**
 * The score of an incident. Pure.
 *
 * @param commands the lines typed since the incident began
 * @param wrong answers that were wrong, or had no evidence
 */
record IncidentScore(long commands, double seconds, int wrong, int hints) {
  private static final int HINT_POINTS = 10;
  private static final int MAX_POINTS = 100;
  private static final int SECONDS_PER_POINT = 6;
  private static final int WRONG_ANSWER_POINTS = 20;

  /**
   * 100, minus 1 for each command and for every 6 s, minus 20 for each wrong answer and 10 for each
   * hint. At least 1.
   */
  int points() {
    long lost = commands + Math.round(seconds / SECONDS_PER_POINT) + WRONG_ANSWER_POINTS * wrong;
    return (int) Math.max(1, MAX_POINTS - lost - (long) HINT_POINTS * hints);
  }
}
