package sandstore.lab.doctor;

/**
 * What one check found.
 *
 * @param about the subject of the check, in a word or two
 * @param found the observation, in a few words
 * @param remedy what to do; empty when all is well
 */
public record CheckFinding(Level level, String about, String found, String remedy) {
  /** How bad it is. */
  public enum Level {
    OK,
    WARN,
    PROBLEM
  }

  static CheckFinding ok(String about, String found) {
    return new CheckFinding(Level.OK, about, found, "");
  }

  static CheckFinding warn(String about, String found, String remedy) {
    return new CheckFinding(Level.WARN, about, found, remedy);
  }

  static CheckFinding problem(String about, String found, String remedy) {
    return new CheckFinding(Level.PROBLEM, about, found, remedy);
  }
}
