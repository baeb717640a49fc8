package sandstore.lab.linearizability;

import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sandstore.lab.history.FaultPeriod;
import sandstore.lab.history.Operation;
import sandstore.lab.reply.Style;
import sandstore.wire.text.English;

/**
 * Draws a counterexample as text, with one lane for each client. Time goes from left to right.
 *
 * <pre>
 *   before    1
 *   client 0  |-write 2-|
 *   client 1               |-read 1-|  impossible
 * </pre>
 */
public final class TextPicture {
  private final Counterexample example;
  private final int width;
  private final int laneWidth;
  private final boolean numbered;
  private final Timeline timeline;

  /**
   * @param width the available columns. If the labels need more, the bars get numbers and a legend.
   */
  public TextPicture(Counterexample example, int width) {
    this.example = example;
    this.width = width;
    laneWidth = example.operations().stream().mapToInt(o -> lane(o).length()).max().orElse(6) + 4;
    numbered = layOut(example, false).position(Operation.NEVER) + laneWidth + 14 > width;
    timeline = layOut(example, numbered);
  }

  private static Timeline layOut(Counterexample example, boolean numbered) {
    return new Timeline(
        example.operations(), example.from(), 1, o -> label(o, numbered).length() + 3);
  }

  private static String label(Operation o, boolean numbered) {
    return numbered ? "#" + o.number() : Style.sanitize(o.shown());
  }

  private static String lane(Operation o) {
    String client = Style.sanitize(o.client());
    return "client " + (client.length() > 16 ? client.substring(0, 16) : client);
  }

  /** The lines of the picture, with {@link Style}s. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    String title = "No order explains these operations on " + Style.sanitize(example.subject());
    String others = English.count(example.leftOut(), "other does", "others do");
    String leftOut = example.leftOut() == 0 ? "" : "  (" + others + " not matter)";
    lines.add(Style.STRONG.of(title) + Style.DIM.of(leftOut));
    lines.add("");
    String earlier = example.earlier() == 0 ? "" : Style.DIM.of("  " + example.earlierText());
    lines.add(row("before", Style.sanitize(String.join(" or ", example.starts())) + earlier));
    for (FaultPeriod fault : example.faults()) {
      lines.add(row("faults", Style.WARN.of(band(fault))));
    }
    Map<String, List<Operation>> lanes = new LinkedHashMap<>();
    for (Operation o : example.operations()) {
      lanes.computeIfAbsent(lane(o), l -> new ArrayList<>()).add(o);
    }
    lanes.forEach((name, operations) -> lines.add(row(name, bars(operations))));
    lines.add(row("", Style.DIM.of("time ->")));
    if (numbered) {
      lines.add("");
      example.operations().forEach(o -> lines.add(legend(o)));
    }
    lines.add("");
    example.sentences().forEach(s -> lines.addAll(wrapped(Style.sanitize(s))));
    if (example.operations().stream().anyMatch(Operation::open)) {
      lines.addAll(
          wrapped("A bar without an end has an unknown outcome: it may take effect at any time."));
    }
    return lines;
  }

  private String row(String name, String rest) {
    return ("  " + name + " ".repeat(laneWidth - name.length() - 2) + rest).stripTrailing();
  }

  private String legend(Operation o) {
    boolean bad = o.number() == example.culprit().number();
    String text = String.format(Locale.ROOT, "  #%-6d %s", o.number(), Style.sanitize(o.shown()));
    return bad ? Style.BAD.of(text + "  impossible") : text;
  }

  /** The bars of one client. A bar that overlaps an open one moves to the right. */
  private String bars(List<Operation> operations) {
    StringBuilder out = new StringBuilder();
    int at = 0;
    for (Operation o : operations) {
      int from = timeline.position(o.invoked());
      int gap = from < at ? 1 : from - at;
      String bar = bar(o, timeline.position(o.returned()) - from + 1);
      String marked =
          o.number() == example.culprit().number() ? Style.BAD.of(bar + "  impossible") : bar;
      out.append(" ".repeat(gap)).append(marked);
      at += gap + Style.strip(marked).length();
    }
    return out.toString();
  }

  private String bar(Operation o, int length) {
    String begin = o.invoked() < example.from() ? "<-" : "|-";
    String finish = o.open() ? ".." : "-|";
    return begin + Strings.padEnd(label(o, numbered), length - 4, o.open() ? '.' : '-') + finish;
  }

  private String band(FaultPeriod fault) {
    int from = timeline.position(fault.from());
    int length = timeline.position(fault.to()) - from;
    String band = Strings.padEnd("[" + Style.sanitize(fault.description()), length, '=');
    return " ".repeat(from) + band + (fault.to() <= timeline.end() ? "]" : "..");
  }

  private List<String> wrapped(String sentence) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : sentence.split(" ")) {
      if (line.length() > 0 && line.length() + word.length() + 1 > width) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.length() == 0 ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
