package sandstore.lab.doctor;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * What one check found.
 *
 * @param level {@code ok}, {@code warn} or {@code problem}
 * @param about the subject of the check, in a word or two
 * @param found the observation, in a few words
 * @param remedy what to do; empty when all is well
 */
@JsonPropertyOrder(alphabetic = true)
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
