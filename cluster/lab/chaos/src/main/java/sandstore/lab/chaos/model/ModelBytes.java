// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** The bytes of a file or chunk, as parts of numbered writes. Equal bytes have equal parts. */
public record ModelBytes(List<Part> parts) {
  public static final ModelBytes EMPTY = new ModelBytes(List.of());

  /** All writes of one of these lengths have the same bytes, so that files can be equal. */
  static final List<Integer> REPEATED_LENGTHS = List.of(11, 210_000);

  /** The bytes of one write from {@code start} to just before {@code end}. */
  public record Part(long write, int start, int end) {}

  public static ModelBytes of(long write, int length) {
    return length == 0
        ? EMPTY
        : new ModelBytes(
            List.of(new Part(REPEATED_LENGTHS.contains(length) ? 0 : write, 0, length)));
  }

  /** The number of bytes. */
  public int length() {
    return parts.stream().mapToInt(part -> part.end - part.start).sum();
  }

  /** These bytes, and then the others. */
  public ModelBytes plus(ModelBytes more) {
    List<Part> all = new ArrayList<>(parts);
    for (Part part : more.parts) {
      int last = all.size() - 1;
      boolean continues =
          last >= 0 && all.get(last).write == part.write && all.get(last).end == part.start;
      all.add(continues ? new Part(part.write, all.remove(last).start, part.end) : part);
    }
    return new ModelBytes(all);
  }

  /** At most {@code length} bytes from an offset. */
  public ModelBytes slice(int offset, int length) {
    List<Part> cut = new ArrayList<>();
    int skip = offset;
    for (Part part : parts) {
      int start = part.start + Math.max(0, skip);
      int end = Math.min(part.end, part.start + skip + length);
      if (start < end) {
        cut.add(new Part(part.write, start, end));
      }
      skip -= part.end - part.start;
    }
    return new ModelBytes(cut);
  }

  /** Whether the real bytes are equal. A few bytes of different writes can be so by chance. */
  boolean isSameAs(ModelBytes other) {
    return equals(other)
        || (length() == other.length()
            && length() < 32
            && Arrays.equals(toArray(), other.toArray()));
  }

  /** The real bytes. Those of every second write can be compressed. */
  byte[] toArray() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Part part : parts) {
      byte[] bytes = new byte[part.end];
      new Random(part.write).nextBytes(bytes);
      for (int i = 0; part.write % 2 == 0 && i < bytes.length; i++) {
        bytes[i] &= 7;
      }
      all.write(bytes, part.start, part.end - part.start);
    }
    return all.toByteArray();
  }
}
