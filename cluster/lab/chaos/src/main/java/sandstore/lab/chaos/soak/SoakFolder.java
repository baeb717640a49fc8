// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.syntax.UsageException;

/**
 * The files of a soak.
 *
 * @param home keeps the record of the written files
 */
public record SoakFolder(OutputFolder folder, Path home) {
  static final String PAGE = "report.html";
  private static final String MARKDOWN = "report.md";

  /** Refuses unrelated and edited files with the names of the reports. */
  void checkReports() throws IOException {
    folder.check(MARKDOWN, kind());
    folder.check(PAGE, kind());
  }

  private OutputKind kind() {
    return OutputKind.of("soak", home);
  }

  /**
   * Refuses unrelated files with the names that this trial may write, and another trial's result.
   */
  void check(TrialPlan plan) throws IOException {
    if (Files.exists(result(plan))) {
      if (!TrialResult.read(result(plan)).isOf(plan)) {
        throw new UsageException(
            result(plan) + " is the result of a trial with other settings",
            "use another --folder, or the options of the earlier soak");
      }
      return; // the trial is skipped
    }
    folder.check(plan.name() + ".schedule.json", kind());
    folder.check(plan.name() + ".history.jsonl", kind());
    folder.check(plan.name() + ".rec", kind());
    folder.check(scriptName(plan.schedule().seed()), kind());
  }

  void write(SoakReport report) throws IOException {
    folder.file(MARKDOWN, kind()).write(report.markdown());
    folder.file(PAGE, kind()).write(report.html());
  }

  /** Where the result of a trial is, if it has run. */
  Path result(TrialPlan plan) {
    return folder.path().resolve(plan.name() + ".result.json");
  }

  OutputFile newResult(TrialPlan plan) throws IOException {
    return folder.file(plan.name() + ".result.json", OutputKind.NONE);
  }

  OutputFile schedule(TrialPlan plan) throws IOException {
    return folder.file(plan.name() + ".schedule.json", kind());
  }

  OutputFile history(TrialPlan plan) throws IOException {
    return folder.file(plan.name() + ".history.jsonl", kind());
  }

  OutputFile recording(TrialPlan plan) throws IOException {
    return folder.file(plan.name() + ".rec", kind());
  }

  OutputFile operatorScript(long seed) throws IOException {
    return folder.file(scriptName(seed), kind());
  }

  private static String scriptName(long seed) {
    return "operator-" + seed + ".lab";
  }
}
