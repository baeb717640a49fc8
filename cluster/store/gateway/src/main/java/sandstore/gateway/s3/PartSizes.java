package sandstore.gateway.s3;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/**
 * The sizes of the parts of an object as runs: {@code 5242880*3,17*1}. Too many runs are stored as
 * the empty text.
 */
final class PartSizes {
  private static final int MAX_CHARS = 4096;

  private PartSizes() {}

  static String encode(List<Long> sizes) {
    StringJoiner runs = new StringJoiner(",");
    for (int first = 0, end = 1; end <= sizes.size(); end++) {
      if (end == sizes.size() || !sizes.get(end).equals(sizes.get(first))) {
        runs.add(sizes.get(first) + "*" + (end - first));
        first = end;
      }
    }
    return runs.length() > MAX_CHARS ? "" : runs.toString();
  }

  static List<Long> decode(String runs) {
    if (runs.isEmpty()) {
      throw MissingFeatures.missing(
          "part numbers for an object with hundreds of different part sizes");
    }
    List<Long> sizes = new ArrayList<>();
    for (String run : runs.split(",", -1)) {
      String[] numbers = run.split("\\*", 2);
      sizes.addAll(Collections.nCopies(Integer.parseInt(numbers[1]), Long.parseLong(numbers[0])));
    }
    return sizes;
  }
}
