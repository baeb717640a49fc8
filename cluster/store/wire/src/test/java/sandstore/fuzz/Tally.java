package sandstore.fuzz;

import java.util.Set;

/** Counts inputs, and says which one was not refused as it should have been. */
public final class Tally {
  private final String what;
  private final Set<Class<?>> refusals;
  private int tried;
  private int refused;

  /**
   * @param refusals the exceptions with which the tested code may reject an input
   */
  public Tally(String what, Set<Class<?>> refusals) {
    this.what = what;
    this.refusals = refusals;
  }

  /** Passes one input to the tested code. */
  public interface Giver {
    void give() throws Exception;
  }

  /**
   * @param input is printed only after a failure
   * @throws AssertionError when it was neither taken nor refused
   */
  public void tried(long seed, Object input, Giver giver) {
    tried++;
    try {
      giver.give();
    } catch (Exception | StackOverflowError | OutOfMemoryError e) {
      if (refusals.stream().noneMatch(r -> r.isInstance(e))) {
        throw new AssertionError(what + ", seed " + seed + ": " + input, e);
      }
      refused++;
    }
  }

  public int refused() {
    return refused;
  }

  /** Prints and returns the number of inputs. */
  public int total() {
    System.out.printf("fuzz: %-12s %6d inputs, %6d refused, 0 crashes%n", what, tried, refused);
    return tried;
  }
}
