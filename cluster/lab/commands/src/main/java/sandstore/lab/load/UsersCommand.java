// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.load;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClockView;
import sandstore.proto.LoadMeasured;

/** Starts, stops and shows {@link RetryingUsers}. */
@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.WRITES_FILES)
@Allow(to = {LESSON, REMOTE})
@Allow(to = READ_ONLY, actions = "status")
@Command(
    name = "users",
    headerHeading = "Proving",
    description = "Runs simulated users who time out and retry, and shows their recent results.",
    footer = {
      "Each of 24 users overwrites its own file, /users/userN, about every 5 s. An attempt times",
      "out after 1 s, and the user retries after a random pause of up to 2, 4, then 8 s. After",
      "unsafe backoff off, the users retry immediately. These writes are not recorded in the",
      "history for the command check. Each start makes a new folder: /users-2 if /users exists.",
      "",
      "  users start",
      "  disk all limit 2; users",
      "  users stop"
    })
public final class UsersCommand implements LabCommand {

  /**
   * @param attempts uploads that began
   * @param ok uploads that succeeded
   * @param retrying users whose last attempt failed
   */
  record Second(int attempts, int ok, int retrying) {}

  /**
   * @param seconds each of the last seconds
   */
  @ResultKind("users")
  record Load(boolean running, List<Second> seconds) {}

  private static final int SECONDS_SHOWN = 10;
  private static final int MAX_BAR = 26;

  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("start", "stop", "status").iterator();
    }
  }

  @Parameters(
      paramLabel = "ACTION",
      arity = "0..1",
      completionCandidates = Actions.class,
      description = "start, stop, or status (the default)")
  private String action = "status";

  @Override
  public ClockUse clockUse(CommandContext context) {
    return action.equals("start") ? ClockUse.JOB : ClockUse.IMMEDIATE;
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    RetryingUsers users = context.cluster().resource(RetryingUsers.class, RetryingUsers::new);
    switch (action) {
      case "start" -> users.start();
      case "stop" -> users.close();
      case "status" -> {}
      default ->
          throw new UsageException(
              "users does not know " + Style.sanitize(action),
              "users start, users stop or users status");
    }
    List<LoadMeasured> seconds =
        users.running() && action.equals("status") ? lastSeconds(context.cluster()) : List.of();
    List<String> text = new ArrayList<>();
    text.add(
        users.running()
            ? "%s users save files in %s".formatted(RetryingUsers.COUNT, users.folder())
            : "no users run; users start starts them");
    if (!seconds.isEmpty()) {
      text.add(Style.DIM.of("s ago  attempts  ok  retrying  (# ok, . other attempts)"));
    }
    for (int i = 0; i < seconds.size(); i++) {
      text.add(row(seconds.size() - i, seconds.get(i)));
    }
    var fields = seconds.stream().map(s -> new Second(s.getAttempts(), s.getOk(), s.getRetrying()));
    context.result(new Load(users.running(), fields.toList()), text);
  }

  private static List<LoadMeasured> lastSeconds(Cluster cluster) {
    ClockView clock = cluster.view().clock();
    long since = clock.clusterNanos(System.nanoTime()) - TimeUnit.SECONDS.toNanos(SECONDS_SHOWN);
    return cluster
        .events()
        .snapshot()
        .available()
        .filter(
            e -> e.event().hasLoadMeasured() && clock.clusterNanos(e.receivedNanos()) - since > 0)
        .map(e -> e.event().getLoadMeasured())
        .toList();
  }

  private static String row(int ago, LoadMeasured second) {
    int others = Math.max(0, Math.min(MAX_BAR, second.getAttempts()) - second.getOk());
    return TextTable.row(
            "%5s  %8s  %2s  %8s  ", ago, second.getAttempts(), second.getOk(), second.getRetrying())
        + Style.GOOD.of("#".repeat(second.getOk()))
        + Style.BAD.of(".".repeat(others));
  }
}
