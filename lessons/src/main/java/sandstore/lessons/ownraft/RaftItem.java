// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.source.ProgramSources;
import sandstore.lessons.grade.GradingFolder;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.lessons.grade.ProgramFiles;
import sandstore.lessons.grade.ProgramItem;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.ownraft.contract.ProgramProcess;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.WriteTraffic;
import sandstore.wire.part.ProgramException;

/** A student's Raft. Each stage is one share, and the first failure ends the search. */
public final class RaftItem extends ProgramItem {
  private static final int MAX_LEADS = 3;

  private final List<RaftStage> stages;
  private final RaftOptions options;

  RaftItem(List<RaftStage> stages, RaftOptions options) {
    super(RaftExercise.NAME, RaftFolder.MAIN_FILES, false);
    this.stages = stages;
    this.options = options;
  }

  /** The default search of all stages up to this one. */
  public static RaftItem upTo(RaftStage last) {
    return new RaftItem(
        Stream.of(RaftStage.values()).filter(last::includes).toList(), new RaftOptions());
  }

  @Override
  public String title() {
    RaftStage last = stages.getLast();
    return super.title() + (last == RaftStage.RESTART ? "" : " up to " + last);
  }

  @Override
  protected boolean isCommon(ProgramFiles program) {
    return program.isOneOf(Stream.of(ProgramLanguage.values()).map(RaftTexts::skeleton).toList());
  }

  @Override
  protected ItemResult judge(
      CommandContext context, GradingFolder folder, ProgramFiles program, String main)
      throws IOException, InterruptedException {
    String command = ProgramSources.of(program.files(), main).command();
    List<Share> shares = new ArrayList<>();
    Map<PaperRule, String> warnings = new EnumMap<>(PaperRule.class);
    try (RaftSearch search =
        new RaftSearch(
            () -> new ProgramProcess(folder.launcher(), command, folder.work(), program.hasGo()))) {
      for (RaftStage stage : stages) {
        RaftSearch.Outcome outcome = options.search(search, stage, _ -> {});
        for (RaftSearch.Warning warning : outcome.warnings()) {
          warnings.putIfAbsent(
              warning.difference().rule(), ItemResult.WARNING + warning.difference());
        }
        if (outcome.failure().isPresent()) {
          FailedRun run = outcome.failure().get();
          String reason =
              "stage " + stage + ": " + run.violation() + lastOf(run.run().crashDetails());
          List<String> leads = new FailureText(run).leads().stream().limit(MAX_LEADS).toList();
          return result(failed(shares, reason), leads, List.of());
        }
        shares.add(Share.earned(stage.toString()));
      }
      return result(shares, List.copyOf(warnings.values()), traffic(search));
    } catch (ProgramException e) {
      String reason = e.getMessage() + lastOf(e.details());
      return result(failed(shares, reason), List.of(), List.of());
    }
  }

  /** Only a program that commits can complete a write. */
  private List<String> traffic(RaftSearch search) throws InterruptedException {
    return stages.getLast().includes(RaftStage.COMMIT)
        ? search.traffic().stream()
            .map(own ->
                "a write takes " + own + "; in the lab's own program, " + WriteTraffic.REFERENCE)
            .toList()
        : List.of();
  }

  private List<Share> failed(List<Share> passed, String reason) {
    return Stream.concat(
            passed.stream(),
            stages.stream()
                .skip(passed.size())
                .map(stage -> new Share(stage.toString(), Outcome.OWED, reason)))
        .toList();
  }

  private static ItemResult result(List<Share> shares, List<String> remarks, List<String> notes) {
    return new ItemResult(shares, remarks, notes, "", List.of(), List.of(), "", null);
  }

  private static String lastOf(List<String> details) {
    return details.isEmpty() ? "" : " (" + details.getLast().strip() + ")";
  }
}
