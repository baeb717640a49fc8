// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.wire.ProcFiles;

/**
 * The processor time of the machine so far, in clock ticks, as Linux reports it.
 *
 * @param all idle time too
 * @param others what programs have used that are neither this lab nor its nodes
 */
record ProcessorTimes(long all, long others) {
  private static final Splitter FIELDS = Splitter.on(' ').omitEmptyStrings();
  private static final int MACHINE_FIELDS = 8;
  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;

  /** After the name of a process: its user and system time, and those of its ended children. */
  private static final int FIRST_PROCESS_FIELD = 11;

  private static final int PROCESS_FIELDS = 4;

  /** All is 0 on another system. */
  static ProcessorTimes read() {
    List<Long> machine =
        FIELDS
            .splitToStream(firstLine(ProcFiles.path("stat")))
            .skip(1)
            .limit(MACHINE_FIELDS)
            .map(Long::valueOf)
            .toList();
    if (machine.size() < MACHINE_FIELDS) {
      return new ProcessorTimes(0, 0);
    }
    long all = machine.stream().mapToLong(Long::longValue).sum();
    long own =
        Stream.concat(Stream.of(ProcessHandle.current()), ProcessHandle.current().descendants())
            .mapToLong(ProcessorTimes::ticks)
            .sum();
    return new ProcessorTimes(all, all - machine.get(IDLE) - machine.get(IO_WAIT) - own);
  }

  private static long ticks(ProcessHandle process) {
    String line = firstLine(ProcFiles.path(process.pid(), "stat"));
    return FIELDS
        .splitToStream(line.substring(line.lastIndexOf(')') + 1))
        .skip(FIRST_PROCESS_FIELD)
        .limit(PROCESS_FIELDS)
        .mapToLong(Long::parseLong)
        .sum();
  }

  private static String firstLine(Path file) {
    try {
      return Strings.nullToEmpty(MoreFiles.asCharSource(file, ISO_8859_1).readFirstLine());
    } catch (IOException missing) {
      return "";
    }
  }

  /** The percentage that other programs have used since then; empty if it is not known. */
  Optional<Integer> otherLoadSince(ProcessorTimes before) {
    return all <= before.all
        ? Optional.empty()
        : Optional.of(
            (int)
                Longs.constrainToRange(
                    100 * (others - before.others) / (all - before.all), 0, 100));
  }
}
