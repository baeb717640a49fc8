package sandstore.lab.chaos.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import sandstore.lab.reply.Markup;
import sandstore.lab.statistics.Samples;

/**
 * An SVG plot of the latency around the start of one nemesis's faults. Each point is the median
 * over those faults. Pure.
 */
final class LatencyPlot {
  private static final double FROM = -2;
  private static final double TO = 8;
  private static final int WIDTH = 460;
  private static final int HEIGHT = 170;
  private static final int LEFT = 52;
  private static final int BOTTOM = 24;
  private static final double MIN_MILLIS = 1;
  private static final double MAX_MILLIS = 10_000;
  private static final double BUCKET_SECONDS = TrialResult.BUCKET_MILLIS / 1000.0;

  /** The buckets around all faults, by seconds since the start of their fault. */
  private final Map<Double, List<TrialResult.Bucket>> buckets = new TreeMap<>();

  private final List<TrialResult.Fault> faults = new ArrayList<>();
  private final StringBuilder svg = new StringBuilder();

  private LatencyPlot() {}

  /** One plot for each nemesis, sorted by name. */
  static List<String> byNemesis(List<TrialResult> results) {
    Map<String, LatencyPlot> plots = new TreeMap<>();
    for (TrialResult result : results) {
      for (TrialResult.Fault fault : result.faults()) {
        plots.computeIfAbsent(fault.nemesis(), n -> new LatencyPlot()).add(result, fault);
      }
    }
    return plots.entrySet().stream().map(e -> e.getValue().draw(e.getKey())).toList();
  }

  private void add(TrialResult result, TrialResult.Fault fault) {
    faults.add(fault);
    for (TrialResult.Bucket bucket : result.buckets()) {
      double at = bucket.at() * BUCKET_SECONDS - fault.from();
      if (at >= FROM && at < TO) {
        double rounded = Math.floor(at / BUCKET_SECONDS) * BUCKET_SECONDS;
        buckets.computeIfAbsent(rounded, a -> new ArrayList<>()).add(bucket);
      }
    }
  }

  private static double x(double seconds) {
    return LEFT + (seconds - FROM) / (TO - FROM) * (WIDTH - LEFT - 10);
  }

  private static double y(double millis) {
    double log = Math.log10(Math.max(MIN_MILLIS, Math.min(MAX_MILLIS, millis)));
    return HEIGHT - BOTTOM - log / Math.log10(MAX_MILLIS) * (HEIGHT - BOTTOM - 26);
  }

  private String draw(String nemesis) {
    double seconds = Samples.of(faults, f -> f.to() - f.from()).median();
    line(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\""
            + " font-family=\"sans-serif\" font-size=\"11\">",
        WIDTH, HEIGHT, WIDTH, HEIGHT);
    line("<text x=\"%d\" y=\"14\" font-weight=\"bold\">%s</text>", LEFT, Markup.element(nemesis));
    line(
        "<text x=\"%d\" y=\"14\" text-anchor=\"end\" fill=\"#666\">%d faults, median %.1f s</text>",
        WIDTH - 10, faults.size(), seconds);
    line(
        "<rect x=\"%.1f\" y=\"22\" width=\"%.1f\" height=\"%d\" fill=\"#c0392b\" opacity=\"0.12\"/>",
        x(0), x(Math.min(TO, seconds)) - x(0), HEIGHT - BOTTOM - 22);
    for (int millis = 1; millis <= MAX_MILLIS; millis *= 10) {
      String label = millis < 1000 ? millis + " ms" : millis / 1000 + " s";
      line(
          "<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%.1f\" stroke=\"#ddd\"/>"
              + "<text x=\"%d\" y=\"%.1f\" text-anchor=\"end\" fill=\"#666\">%s</text>",
          LEFT, WIDTH - 10, y(millis), y(millis), LEFT - 5, y(millis) + 4, label);
    }
    for (int s = (int) FROM; s <= TO; s += 2) {
      line(
          "<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\" fill=\"#666\">%+d s</text>",
          x(s), HEIGHT - 8, s);
    }
    curve("#2c7fb8", TrialResult.Bucket::p50Micros);
    curve("#d95f0e", TrialResult.Bucket::p99Micros);
    return svg.append("</svg>\n").toString();
  }

  private void curve(String colour, ToDoubleFunction<TrialResult.Bucket> micros) {
    StringBuilder path = new StringBuilder();
    double last = Double.NEGATIVE_INFINITY;
    for (var point : buckets.entrySet()) {
      double at = point.getKey();
      boolean gap = at - last > 2.5 * BUCKET_SECONDS;
      double millis = Samples.of(point.getValue(), micros).median() / 1000;
      path.append(String.format(Locale.ROOT, "%s%.1f %.1f ", gap ? "M" : "L", x(at), y(millis)));
      last = at;
    }
    line("<path d=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"1.5\"/>", path, colour);
  }

  private void line(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
