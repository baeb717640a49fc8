package sandstore.node.disk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Lets each force that some work makes fail, ends the node there, and starts it again while the
 * machine runs on. {@link CrashDisk} then shows it bytes that are not on the disk, and that no
 * later force will write. Whatever the node says that it has must be there after a power failure.
 *
 * @param <S> all that a node says that it has
 */
public final class FailedForces<S> {
  private static final List<CrashDisk.Fate> POWER_FAILURES =
      List.of(
          CrashDisk.Fate.ALL_LOST,
          CrashDisk.Fate.NAMES_LOST,
          CrashDisk.Fate.BYTES_LOST,
          CrashDisk.Fate.SOME_LOST);
  private static final int POINTS = 3; // of a life after a restart, besides its end
  private static final int FIRST_FORCES = 8; // of a restart: one of them fails, too

  private final S nothing;
  private final CrashPoints.Work<S> work;
  private final CrashPoints.Work<S> restart;
  private final CrashPoints.Recovery<S> recovery;
  private int states;

  /**
   * @param nothing what is promised in the beginning
   * @param restart recovers, promises all that it finds, and goes on a little
   */
  public FailedForces(
      S nothing,
      CrashPoints.Work<S> work,
      CrashPoints.Work<S> restart,
      CrashPoints.Recovery<S> recovery) {
    this.nothing = nothing;
    this.work = work;
    this.restart = restart;
    this.recovery = recovery;
  }

  /** What a node has promised at a moment, and what it would have promised next. */
  private record Moment<S>(int point, S promised, S underway) {}

  /** From the start of a process to its end. */
  private record Life<S>(CrashDisk disk, int begin, int end, List<Moment<S>> moments) {
    Moment<S> last() {
      return moments.get(moments.size() - 1);
    }

    Moment<S> at(int point) {
      Moment<S> last = moments.get(0);
      for (Moment<S> m : moments) {
        last = m.point <= point ? m : last;
      }
      return last;
    }

    /** The process has ended; the machine has not. */
    CrashDisk left() {
      return disk.after(end, CrashDisk.Fate.KILLED, new Random(0));
    }
  }

  /**
   * @return how many forces failed
   * @throws AssertionError at the first loss, with all that is needed to see it again
   */
  public int all(String what) throws Exception {
    Moment<S> born = new Moment<>(0, nothing, nothing);
    Life<S> whole = live(work, new CrashDisk(), born, null);
    int failed = 0;
    while (failsAt(failed, born, whole)) {
      failed++;
    }
    System.out.printf(
        "failed forces: %-14s %4d forces, %5d states, 0 violations%n", what, failed, states);
    return failed;
  }

  /** False when the work makes fewer forces. */
  private boolean failsAt(int force, Moment<S> born, Life<S> whole) throws Exception {
    CrashDisk disk = new CrashDisk();
    disk.failForceAfter(force);
    Life<S> first = live(work, disk, born, whole);
    if (!disk.forceFailed()) {
      return false;
    }
    String how = "force " + force + " failed";
    Random chance = new Random(force);
    powerFails(first, first.end, chance, how);

    Life<S> second = live(restart, first.left(), first.last(), null);
    powerFails(second, second.end, chance, how + ", restarted");
    for (int i = 0; i < POINTS; i++) {
      int point = second.begin + chance.nextInt(second.end - second.begin);
      powerFails(second, point, chance, how + ", restarted, ended at change " + point);
    }

    CrashDisk again = first.left();
    int another = chance.nextInt(FIRST_FORCES);
    again.failForceAfter(another);
    Life<S> failing = live(restart, again, first.last(), second);
    Life<S> third = live(restart, failing.left(), failing.last(), null);
    powerFails(third, third.end, chance, how + ", and force " + another + " after the restart");
    return true;
  }

  /**
   * @param same the same life without a failure, which shows what was under way at the end
   */
  private Life<S> live(
      CrashPoints.Work<S> what, CrashDisk disk, Moment<S> before, @Nullable Life<S> same)
      throws Exception {
    int begin = disk.changes();
    List<Integer> points = new ArrayList<>(List.of(begin));
    List<S> promises = new ArrayList<>(List.of(before.promised));
    try {
      what.run(
          disk,
          all -> {
            points.add(disk.changes());
            promises.add(all);
          });
    } catch (IOException | RuntimeException | AssertionError e) {
      if (!disk.forceFailed()) {
        throw new AssertionError("it ended without a failure, after " + before, e);
      }
    }
    int end = disk.changes();
    disk.end();
    List<Moment<S>> moments = new ArrayList<>();
    for (int i = 0; i < promises.size(); i++) {
      S next = promises.get(Math.min(i + 1, promises.size() - 1));
      if (same != null && i + 1 == promises.size() && i + 1 < same.moments.size()) {
        next = same.moments.get(i + 1).promised;
      }
      boolean restarted = i == 0 && begin > 0;
      moments.add(new Moment<>(points.get(i), promises.get(i), restarted ? before.underway : next));
    }
    return new Life<>(disk, begin, end, moments);
  }

  private void powerFails(Life<S> life, int point, Random chance, String how) throws Exception {
    Moment<S> at = life.at(point);
    for (CrashDisk.Fate fate : POWER_FAILURES) {
      states++;
      CrashDisk left = life.disk.after(point, fate, chance);
      try {
        recovery.check(left, at.promised, at.underway, true);
      } catch (IOException | RuntimeException | AssertionError e) {
        throw new AssertionError(how + ", " + fate + ": " + at, e);
      } finally {
        left.end();
      }
    }
  }
}
