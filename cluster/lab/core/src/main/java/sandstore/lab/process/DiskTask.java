// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.wire.unsynced.PowerFailure;

/**
 * A fault of a disk on another machine, as lines of text. The lab sends the first kind of lines to
 * {@code lab node FOLDER corrupt}, and reads the others from that and from {@code powerloss}. It
 * ignores lines that a login script prints.
 */
public final class DiskTask {
  private static final Pattern PLACE = Pattern.compile("damaged ([0-9]{1,18}) ([0-9]{1,18}) (.+)");
  private static final Pattern LOSS =
      Pattern.compile("lost ([0-9]{1,9}) ([0-9]{1,18}) ([0-9]{1,9})");

  private DiskTask() {}

  /** The kind of the damage, and then its target. */
  public static List<String> describe(DiskDamage damage) {
    return Stream.concat(Stream.of(damage.kind().name()), damage.target().stream()).toList();
  }

  /** Applies the damage that the lines describe to a data folder. */
  public static List<String> corrupt(Path data, List<String> lines) throws IOException {
    DiskDamage damage;
    try {
      damage =
          DiskDamage.named(lines.stream().skip(1).toList())
              .withKind(DiskDamage.Kind.valueOf(lines.get(0)));
    } catch (IllegalArgumentException e) {
      throw new IOException("corrupt reads lines from a lab; type corrupt at its prompt", e);
    }
    return damage.applyTo(data).stream()
        .map(place -> "damaged " + place.offset() + " " + place.bytes() + " " + place.file())
        .toList();
  }

  /** Removes the unforced data from a data folder. */
  public static String losePower(Path data) throws IOException {
    PowerFailure lost =
        Files.exists(data) ? PowerFailure.applyTo(data, new Random()) : new PowerFailure(0, 0, 0);
    return "lost " + lost.files() + " " + lost.bytes() + " " + lost.names();
  }

  public static List<DiskDamage.Place> parsePlaces(List<String> lines) {
    return lines.stream()
        .map(PLACE::matcher)
        .filter(Matcher::matches)
        .map(m ->
            new DiskDamage.Place(
                m.group(3), Long.parseLong(m.group(1)), Long.parseLong(m.group(2))))
        .toList();
  }

  public static PowerFailure parsePowerFailure(List<String> lines) throws IOException {
    Matcher m =
        lines.stream()
            .map(LOSS::matcher)
            .filter(Matcher::matches)
            .findFirst()
            .orElseThrow(() -> new IOException("its host did not say what was lost"));
    return new PowerFailure(
        Integer.parseInt(m.group(1)), Long.parseLong(m.group(2)), Integer.parseInt(m.group(3)));
  }
}
