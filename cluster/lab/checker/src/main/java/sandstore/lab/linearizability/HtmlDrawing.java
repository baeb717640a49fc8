package sandstore.lab.linearizability;

import com.google.common.html.HtmlEscapers;
import java.util.List;
import java.util.function.Function;
import sandstore.lab.history.FaultPeriod;
import sandstore.lab.history.Operation;
import sandstore.lab.reply.Style;

/** Draws operations as SVG, with one lane for each client. All sizes are in pixels. */
final class HtmlDrawing {
  private static final int LANE = 44;
  private static final int LEFT = 130;
  private static final int STEP = 26;
  private static final int LETTER = 8;

  private static final String HEAD =
      "<svg width=\"%1$s\" height=\"%2$s\" viewBox=\"0 0 %1$s %2$s\" role=\"img\" aria-label=\"%3$s\">\n";
  private static final String LINE =
      "<line x1=\"%1$s\" y1=\"%3$s\" x2=\"%2$s\" y2=\"%3$s\" stroke=\"#ddd\"/>";
  private static final String FAULT =
      "<rect class=\"fault\" x=\"%s\" y=\"0\" width=\"%s\" height=\"%s\"/>";
  private static final String BAR =
      "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"32\" rx=\"4\"/>";

  private final List<Operation> operations;
  private final Function<Operation, String> label;
  private final Timeline timeline;

  /**
   * @param from the first moment of the drawing
   * @param label the text in the bar of an operation
   */
  HtmlDrawing(List<Operation> operations, long from, Function<Operation, String> label) {
    this.operations = operations;
    this.label = label;
    timeline = new Timeline(operations, from, STEP, o -> label.apply(o).length() * LETTER + 16);
  }

  /**
   * @param culprit the number of the impossible operation; 0 if there is none
   * @param description the text for screen readers
   */
  String svg(List<FaultPeriod> faults, int culprit, String description) {
    List<String> lanes = operations.stream().map(Operation::client).distinct().toList();
    int width = x(timeline.end()) + 40;
    int height = 50 + lanes.size() * LANE;
    StringBuilder out = new StringBuilder(HEAD.formatted(width, height + 30, escaped(description)));
    for (FaultPeriod fault : faults) {
      int begin = x(fault.from());
      out.append(FAULT.formatted(begin, Math.max(6, x(fault.to()) - begin), height));
      out.append(text(begin + 4, 16, fault.description()));
    }
    for (int i = 0; i < lanes.size(); i++) {
      int y = 40 + i * LANE + 18;
      out.append(LINE.formatted(LEFT, width, y)).append(text(4, y + 5, "client " + lanes.get(i)));
    }
    for (Operation o : operations) {
      int y = 40 + lanes.indexOf(o.client()) * LANE;
      int begin = x(o.invoked());
      int end = x(o.returned()) + (o.open() ? 30 : 0);
      String style = o.number() == culprit ? "bad" : o.open() ? "op open" : "op";
      out.append(BAR.formatted(style, begin, y, Math.max(8, end - begin)));
      out.append(
          text(begin + 6, y + 21, label.apply(o) + (o.number() == culprit ? " \u2717" : "")));
    }
    return out.append("</svg>\n").toString();
  }

  private int x(long moment) {
    return LEFT + timeline.position(moment);
  }

  private static String text(int x, int y, String text) {
    return "<text x=\"%s\" y=\"%s\">%s</text>\n".formatted(x, y, escaped(text));
  }

  static String escaped(String text) {
    return HtmlEscapers.htmlEscaper().escape(Style.sanitize(text));
  }
}
