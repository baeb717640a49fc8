package sandstore.wire.unsynced;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Computes what a power loss does to a folder. It is a pure function of the unsynced writes, the
 * file sizes and a random source.
 *
 * <p>Names return to their durable state. Files are truncated to their synced length. The disk may
 * have been writing, so up to one more page may remain, with some sectors zeroed. In an overwritten
 * part, each sector has either the old or the new bytes.
 */
public final class PowerLossSimulation {
  private static final int SECTOR = 512;
  private static final int PAGE = 4096;

  /** One change to the folder. Paths are relative to the folder. */
  public sealed interface Step {
    String path();
  }

  /** Restores old bytes, or zeroes a sector. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Write(String path, long position, byte[] bytes) implements Step {}

  public record Truncate(String path, long length) implements Step {}

  public record Delete(String path) implements Step {}

  /** Moves a kept file back to its name, and replaces any file there. */
  public record Restore(String kept, String path) implements Step {}

  private final UnsyncedWrites writes;
  private final Map<String, Long> sizes;
  private final Random random;
  private final List<Step> steps = new ArrayList<>();

  private PowerLossSimulation(UnsyncedWrites writes, Map<String, Long> sizes, Random random) {
    this.writes = writes;
    this.sizes = sizes;
    this.random = random;
  }

  /**
   * Returns the steps in the order in which to apply them.
   *
   * @param sizes the size of each file in the folder, by path
   */
  public static List<Step> of(UnsyncedWrites writes, Map<String, Long> sizes, Random random) {
    PowerLossSimulation simulation = new PowerLossSimulation(writes, sizes, random);
    writes.dirtyFiles().forEach(simulation::revertContent);
    writes.names().forEach(simulation::revertName);
    return simulation.steps;
  }

  private void revertContent(UnsyncedWrites.DirtyFile body) {
    String path = locate(body);
    if (path == null) {
      return;
    }
    for (int i = body.overwritten().size() - 1; i >= 0; i--) {
      revert(path, body.overwritten().get(i), body.forced());
    }
    long size = sizes.getOrDefault(path, 0L);
    if (size > body.forced()) {
      tear(path, body.forced(), size);
    }
  }

  /** If a kept file is missing, its change was recorded but not made: it has its old name. */
  private @Nullable String locate(UnsyncedWrites.DirtyFile body) {
    for (String place : body.paths()) {
      if (sizes.containsKey(place)) {
        return place;
      }
    }
    for (String place : body.paths()) {
      String before = writes.keptFor(place).map(UnsyncedWrites.Name::path).orElse("");
      if (sizes.containsKey(before)) {
        return before;
      }
    }
    return null;
  }

  /** Reverts only the synced part. The rest of the file may have been truncated meanwhile. */
  private void revert(String path, UnsyncedWrite.Overwritten over, long forced) {
    int length = (int) Math.min(over.old().length, forced - over.position());
    int at = 0;
    while (at < length) {
      long position = over.position() + at;
      int n = (int) Math.min(length - at, SECTOR - position % SECTOR);
      if (random.nextBoolean()) {
        steps.add(new Write(path, position, Arrays.copyOfRange(over.old(), at, at + n)));
      }
      at += n;
    }
  }

  private void tear(String path, long forced, long size) {
    long most = Math.min(size - forced, PAGE);
    long left = random.nextBoolean() ? 0 : (long) (random.nextDouble() * (most + 1));
    steps.add(new Truncate(path, forced + left));
    for (long at = forced; at < forced + left; ) {
      int n = (int) Math.min(forced + left - at, SECTOR - at % SECTOR);
      if (random.nextInt(4) == 0) {
        steps.add(new Write(path, at, new byte[n]));
      }
      at += n;
    }
  }

  private void revertName(UnsyncedWrites.Name name) {
    if (name.kept() == 0) {
      if (sizes.containsKey(name.path())) {
        steps.add(new Delete(name.path()));
      }
    } else if (sizes.containsKey(UnsyncedWrites.keptFilePath(name.kept()))) {
      steps.add(new Restore(UnsyncedWrites.keptFilePath(name.kept()), name.path()));
    }
  }
}
