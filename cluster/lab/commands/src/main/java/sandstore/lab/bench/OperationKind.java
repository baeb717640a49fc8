package sandstore.lab.bench;

import java.util.Locale;

/** One operation of the client library. */
public enum OperationKind {
  PUT,
  GET,
  CREATE,
  STAT;

  /** Whether the operation transfers the content of a file. */
  public boolean movesBytes() {
    return this == PUT || this == GET;
  }

  /** Lower case, singular. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
