package sandstore.lab.history;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The meaning of a failed compare-and-set in a file. */
public enum FailedCas {
  /** The store compared and found another value. This is an observation of the key. */
  COMPARED,
  /** The operation did not happen, for any reason. This says nothing about the key. */
  NOT_DONE;

  /** The value of {@code --failed-cas}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The constant for an option value. */
  public static Optional<FailedCas> named(String word) {
    return Arrays.stream(values()).filter(f -> f.word().equals(word)).findFirst();
  }

  /** All option values, separated by commas. */
  public static String names() {
    return Arrays.stream(values()).map(FailedCas::word).collect(Collectors.joining(", "));
  }
}
