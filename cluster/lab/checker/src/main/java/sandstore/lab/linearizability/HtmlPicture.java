package sandstore.lab.linearizability;

import static sandstore.lab.linearizability.HtmlDrawing.escaped;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import sandstore.lab.history.FaultPeriod;
import sandstore.lab.history.History;
import sandstore.lab.history.Operation;

/**
 * Writes a verdict as one self-contained HTML page. The page draws the counterexample or, if there
 * is none, the first operations.
 */
public final class HtmlPicture {
  /** The limit for a drawing without a counterexample. */
  private static final int MAX_OPERATIONS = 60;

  private static final String PAGE =
      """
      <!doctype html>
      <html lang="en"><head><meta charset="utf-8"><title>%1$s: %2$s</title>
      <style>
      body{font:16px/1.5 system-ui,sans-serif;margin:2em;max-width:60em;color:#222}
      svg{font:13px ui-monospace,monospace}
      .op{fill:#dbe7f5;stroke:#4a6a8a}.open{stroke-dasharray:4 3}
      .bad{fill:#f8c9c4;stroke:#b3261e;stroke-width:2}.fault{fill:#f3e3b3}
      </style></head><body>
      <h1>%1$s</h1>
      %3$s<p>A dashed bar has no end: its outcome is unknown. Time goes from left to right; \
      only the order of beginnings and ends is to scale.</p>
      </body></html>
      """;

  private final StringBuilder out = new StringBuilder();

  private HtmlPicture() {}

  /**
   * The whole page.
   *
   * @param about a description of the history
   */
  public static String page(CheckResult result, History history, String about) {
    HtmlPicture page = new HtmlPicture();
    String verdict = result.verdict().words();
    String heading = verdict.substring(0, 1).toUpperCase(Locale.ROOT) + verdict.substring(1);
    page.paragraph(about);
    history.remarks().forEach(page::paragraph);
    result.unknown().forEach(page::paragraph);
    result.counterexample().ifPresentOrElse(page::example, () -> page.beginning(result, history));
    return PAGE.formatted(heading, escaped(about), page.out);
  }

  private void paragraph(String text) {
    out.append("<p>").append(escaped(text)).append("</p>\n");
  }

  private void example(Counterexample example) {
    String starts = String.join(" or ", example.starts());
    String earlier = example.earlier() == 0 ? "" : ", " + example.earlierText();
    paragraph(
        "No order explains these operations on %s. Before them it held %s%s."
            .formatted(example.subject(), starts, earlier));
    HtmlDrawing drawing = new HtmlDrawing(example.operations(), example.from(), Operation::shown);
    String description = String.join(" ", example.sentences());
    out.append(drawing.svg(example.faults(), example.culprit().number(), description));
    example.sentences().forEach(this::paragraph);
  }

  private void beginning(CheckResult result, History history) {
    List<Operation> first = history.operations().stream().limit(MAX_OPERATIONS).toList();
    if (first.isEmpty()) {
      return;
    }
    int all = history.operations().size();
    String words =
        (all > MAX_OPERATIONS ? "The first " + MAX_OPERATIONS + " of " + all : "All")
            + " operations:";
    paragraph(words);
    long until = first.get(first.size() - 1).invoked();
    List<FaultPeriod> faults = history.faults().stream().filter(f -> f.from() <= until).toList();
    Function<Operation, String> label = o -> (result.keys() > 1 ? o.key() + ": " : "") + o.shown();
    out.append(new HtmlDrawing(first, first.get(0).invoked(), label).svg(faults, 0, words));
  }
}
