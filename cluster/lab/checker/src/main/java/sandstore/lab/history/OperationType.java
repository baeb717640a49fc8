package sandstore.lab.history;

import java.util.Locale;

/** The operations that the checker knows. */
public enum OperationType {
  /** Returns the value of a key. */
  READ,
  /** Sets the value of a key. */
  WRITE,
  /** Sets the second value if the key holds the first. */
  CAS,
  /** Appends text to the value of a key. */
  APPEND,
  /** Adds an element to a set. */
  ADD,
  /** Returns all elements of a set. */
  MEMBERS,
  /** Takes a free lock. */
  ACQUIRE,
  /** Frees a lock. */
  RELEASE,
  /** Moves the value to another key. The first key becomes nil. */
  RENAME;

  private final String word = name().toLowerCase(Locale.ROOT);

  /** The name in files and messages. */
  public String word() {
    return word;
  }

  /** Whether it never changes the state. */
  public boolean reads() {
    return this == READ || this == MEMBERS;
  }

  boolean onRegister() {
    return this == READ || this == WRITE || this == CAS || this == APPEND || this == RENAME;
  }
}
