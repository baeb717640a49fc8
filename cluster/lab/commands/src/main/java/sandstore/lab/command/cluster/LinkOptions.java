// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.cluster;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import sandstore.lab.cluster.state.SiteLayout;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Sites;

/** The options of {@code up} and {@code sites} that describe the links between sites. */
final class LinkOptions {
  private static final long MIN_BYTES_PER_SECOND = 64 << 10;

  @Option(
      names = "--rtt",
      paramLabel = "TIME",
      description =
          "round-trip time between sites (default: 30ms), or one for each of the pairs 1-2,"
              + " 1-3, 2-3: 5,40,80ms")
  private @Nullable String rtt;

  @Option(
      names = "--bandwidth",
      paramLabel = "SIZE",
      description = "limit on the chunk bytes per second from one site to another, or off")
  private @Nullable String bandwidth;

  /** The layout with the values of the options. */
  SiteLayout applyTo(SiteLayout layout) {
    if (layout.isEmpty() && (rtt != null || bandwidth != null)) {
      throw new UsageException(
          "--rtt and --bandwidth need sites", "up raft --sites 2+2+1 --rtt 30ms");
    }
    Sites.Builder settings = layout.settings().toBuilder();
    if (rtt != null) {
      List<Integer> times =
          Splitter.on(',').trimResults().splitToStream(rtt).map(LinkOptions::millis).toList();
      settings
          .clearRttMillis()
          .addAllRttMillis(
              times.size() == 1
                  ? Collections.nCopies(layout.settings().getRttMillisCount(), times.get(0))
                  : times);
    }
    if (bandwidth != null) {
      settings.setBytesPerSecond(bandwidth.equals("off") ? 0 : bytesPerSecond(bandwidth));
    }
    return layout.with(settings);
  }

  private static int millis(String text) {
    return Ints.saturatedCast(
        Quantities.duration(text.matches("[0-9]+") ? text + "ms" : Style.sanitize(text))
            .toMillis());
  }

  private static long bytesPerSecond(String text) {
    long rate = Quantities.size(Style.sanitize(text).replaceFirst("/s$", ""));
    if (rate < MIN_BYTES_PER_SECOND) {
      throw new UsageException(
          "the bandwidth must be at least 64KiB", "--bandwidth 2MiB, or --bandwidth off");
    }
    return rate;
  }
}
