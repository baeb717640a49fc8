package sandstore.lab.chaos.soak;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.Style;

/** The report of a soak, as Markdown and as a page with pictures that needs no network. Pure. */
final class SoakReport {
  private static final int MAX_ROWS = 2_000;

  private final SoakSummary summary;

  SoakReport(List<TrialResult> results) {
    this.summary = new SoakSummary(results);
  }

  private String title() {
    var names = summary.all().stream().map(TrialResult::topology).distinct().toList();
    String topologies = String.join(" and ", names);
    return "Soak of " + (topologies.isEmpty() ? "nothing" : topologies);
  }

  private List<List<Object>> figures() {
    return List.of(
        List.of("trials", summary.all().size()),
        List.of("hours", String.format(Locale.ROOT, "%.2f", summary.seconds() / 3600)),
        List.of("writes acknowledged", summary.sum(TrialResult::acknowledged)),
        List.of("of these while a fault was in force", summary.sum(TrialResult::during)),
        List.of("acknowledged writes lost", summary.sum(TrialResult::lost)),
        List.of("operations with an unknown outcome", summary.sum(TrialResult::unknown)),
        List.of(
            "further operations compared with the reference model",
            summary.sum(TrialResult::compared)),
        List.of("faults", summary.faults()),
        List.of("trials with a broken invariant", summary.violated().size()),
        List.of("trials that could have found nothing", summary.vacuous().size()),
        List.of("trials that could not be judged", summary.inconclusive().size()));
  }

  private static String markdownRow(List<?> cells) {
    return "| "
        + Joiner.on(" | ")
            .join(cells.stream().map(cell -> Markup.markdown(cell.toString())).toList())
        + " |";
  }

  private static String htmlRow(List<?> cells) {
    return "<tr><td>" + Joiner.on("</td><td>").join(cells) + "</td></tr>\n";
  }

  String markdown() {
    StringJoiner md = new StringJoiner("\n", "", "\n");
    md.add("# " + Markup.markdown(title())).add("");
    md.add("**" + capitalize(summary.bound()) + ".**").add("");
    md.add("| | |").add("|---|---:|");
    figures().forEach(cells -> md.add(markdownRow(cells)));
    md.add("").add("| faults of | |").add("|---|---:|");
    summary.kinds().forEach((kind, n) -> md.add(markdownRow(List.of(kind, n))));
    md.add("");
    problems("Broken", summary.violated(), md);
    problems("Vacuous: these could have found nothing", summary.vacuous(), md);
    problems("Not judged", summary.inconclusive(), md);
    md.add("## Trials").add("");
    md.add("| trial | acknowledged | during faults | unknown | faults | |")
        .add("|---|---:|---:|---:|---|---|");
    for (TrialResult r : Iterables.limit(summary.all(), MAX_ROWS)) {
      String verdict = r.passed() ? "ok" : r.violated() ? "broken" : "does not count";
      var cells = List.of(r.name(), r.acknowledged(), r.during(), r.unknown(), kinds(r), verdict);
      md.add(markdownRow(cells));
    }
    return md.toString();
  }

  private static String kinds(TrialResult r) {
    return String.join(
        ", ", r.faults().stream().map(TrialResult.Fault::nemesis).distinct().sorted().toList());
  }

  private static void problems(String title, List<TrialResult> results, StringJoiner md) {
    if (results.isEmpty()) {
      return;
    }
    md.add("## " + title).add("");
    for (TrialResult r : results) {
      for (String problem : problems(r)) {
        md.add(
            "- `"
                + Style.sanitize(r.name()).replace('`', '\'')
                + "` "
                + Markup.markdown(problem.replace('\n', ' ')));
      }
    }
    md.add("");
  }

  private static List<String> problems(TrialResult r) {
    return r.violated()
        ? r.broken().stream().map(b -> b.id() + ": " + b.sentence()).toList()
        : r.vain().isEmpty() ? r.inconclusive() : r.vain();
  }

  private static String capitalize(String sentence) {
    return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
  }

  String html() {
    String figures = String.join("", figures().stream().map(SoakReport::htmlRow).toList());
    String plots = String.join("", LatencyPlot.byNemesis(summary.all()));
    var trials = summary.all().stream().limit(MAX_ROWS).map(SoakReport::trialRow).toList();
    String bound = escaped(capitalize(summary.bound()));
    return """
    <!DOCTYPE html>
    <html lang="en"><head><meta charset="utf-8"><title>%1$s</title><style>
    body{font:15px/1.45 sans-serif;max-width:62em;margin:2em auto;padding:0 1em;
    color:#222;background:#fff}table{border-collapse:collapse;margin:1em 0}
    td,th{padding:.15em .8em;border-bottom:1px solid #ddd;text-align:left}
    .bad{color:#c0392b}.plots svg{margin:4px}</style></head><body>
    <h1>%1$s</h1>
    <p><b>%2$s.</b></p>
    <table>%3$s</table>
    <h2>Latency around faults</h2>
    <p>The lines show the median (blue) and the 99th percentile (orange) of the operations
    answered in each quarter of a second. Each point is the median over all faults of that kind.
    The band is as long as the median fault. A gap means that no operation was answered.</p>
    <div class="plots">%4$s</div>
    <h2>Trials</h2>
    <table><tr><th>trial</th><th>acknowledged</th><th>during faults</th><th>unknown</th>
    <th>faults</th><th></th></tr>%5$s</table>
    </body></html>
    """
        .formatted(escaped(title()), bound, figures, plots, String.join("", trials));
  }

  private static String trialRow(TrialResult r) {
    String name = escaped(r.name());
    String problems = escaped(String.join("; ", problems(r)));
    String verdict = r.passed() ? "ok" : "<span class=\"bad\">" + problems + "</span>";
    return htmlRow(
        List.of(name, r.acknowledged(), r.during(), r.unknown(), escaped(kinds(r)), verdict));
  }

  private static String escaped(String text) {
    return Markup.element(text.replace('\n', ' '));
  }
}
