package sandstore.lab;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import sandstore.lab.cluster.joined.HostCommandException;
import sandstore.lab.health.Problem;
import sandstore.lab.health.Problems;
import sandstore.lab.process.HomeLog;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.view.ClusterView;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.error.ErrorText;
import sandstore.wire.error.Failures;
import sandstore.wire.error.FileErrors;

/**
 * Turns the exception of a command into its result.
 *
 * <p>Ctrl-C gives status 3 if it left an operation of the lab's client with an unknown outcome, or
 * stopped a change of an operator, else 1. An unexpected exception is a bug: status 70 (EX_SOFTWARE
 * of BSD's sysexits), one line for the user, and the stack trace in the log.
 */
final class CommandOutcomes {
  private static final Logger LOG = LoggerFactory.getLogger(CommandOutcomes.class);
  private static final int BUG = 70;
  private static final String LOOK_AT_IT = "to find out, look at the file or folder: ls, cat FILE";

  private final Lab lab;
  private final String command;
  private final long unknownBefore;

  /** Create it before the command runs. */
  CommandOutcomes(Lab lab, String command) {
    this.lab = lab;
    this.command = command;
    this.unknownBefore = lab.lifecycle().unknownOutcomes();
  }

  private boolean hasUnknownOutcome() {
    return lab.lifecycle().unknownOutcomes() > unknownBefore;
  }

  static CommandResult refused(UsageException e) {
    return new CommandResult(2, String.valueOf(e.getMessage()), e.hint());
  }

  CommandResult interrupted(boolean changesCluster) {
    return changesCluster || hasUnknownOutcome()
        ? CommandResult.stopped(
            CommandResult.INTERRUPTED, 3, changesCluster ? "status shows the cluster" : LOOK_AT_IT)
        : CommandResult.stopped(CommandResult.INTERRUPTED, 1, "");
  }

  CommandResult misuse(CommandLine parser, ParameterException e) {
    parser.setUsageHelpWidth(2_000); // a wrapped line would split an option
    String usage = parser.getHelp().synopsis(0).strip().replaceAll("\\s+", " ");
    List<String> near = UsageMessage.suggestions(e);
    String hint =
        near.isEmpty()
            ? "usage: " + usage + " (more: help " + command + ")"
            : UsageMessage.didYouMean(near);
    String message = UsageMessage.of(e).lines().findFirst().orElse("");
    return new CommandResult(2, Style.sanitize(message), hint);
  }

  CommandResult of(Throwable thrown) {
    String message = String.valueOf(thrown.getMessage());
    if (thrown instanceof DelegatedOutcomeException e) {
      return e.result();
    }
    if (thrown instanceof UsageException e) {
      return refused(e);
    }
    if (thrown instanceof BadTextException e) {
      return new CommandResult(2, message, e.hint());
    }
    if (thrown instanceof ExpectationFailedException) {
      return new CommandResult(1, message, "");
    }
    if (thrown instanceof DefiniteFailure e) {
      return withProblem(ofFailure(e), e);
    }
    if (thrown instanceof UnknownOutcome e) {
      if (e.getCause() instanceof HostCommandException) {
        return new CommandResult(3, message, "status shows it when the host answers again");
      }
      boolean interrupted = e.getCause() instanceof InterruptedException;
      String outcome = e.failure().getStatesOutcome() ? "" : " (it may have happened)";
      return withProblem(new CommandResult(3, message + outcome, LOOK_AT_IT, interrupted), e);
    }
    if (thrown instanceof StatusRuntimeException e) {
      // From a query of the lab. Calls that change the store throw StoreException.
      return new CommandResult(
          1, "a node did not answer: " + Failures.fromStatus(e, true).getMessage(), "");
    }
    if (thrown instanceof UncheckedIOException e && e.getCause() != null) {
      return ofFile(e.getCause());
    }
    if (thrown instanceof IOException || thrown instanceof InvalidPathException) {
      return ofFile(thrown);
    }
    if (thrown instanceof OutOfMemoryError || thrown instanceof StackOverflowError) {
      LOG.warn("{} ran out of memory or stack", command, thrown);
      String text = command + " was not finished: " + ErrorText.of(thrown);
      return new CommandResult(hasUnknownOutcome() ? 3 : 1, text, "");
    }
    LOG.error("{} failed unexpectedly", command, thrown);
    return new CommandResult(
        BUG,
        command + " failed with an internal error: " + Style.sanitize(ErrorText.of(thrown)),
        "the details are in " + HomeLog.FILE.in(lab.home()));
  }

  /** The client knows only the node that it asked last. The lab knows the cause. */
  private CommandResult withProblem(CommandResult result, StoreException e) {
    ClusterView view = lab.view();
    Optional<Problem> majority = Problems.explaining(e.code(), view);
    boolean needless =
        majority.isPresent() ? !e.failure().getUnreadable() : e.failure().getSilent();
    String message =
        result.message().replace(needless ? e.failure().getAnswers() : "", "")
            + majority.map(problem -> "; " + problem.sentence()).orElse("");
    String advice =
        majority
            .or(() -> Problems.blocking(e.failure(), view))
            .map(Problem::recommendation)
            .orElse("");
    return result
        .withMessage(message)
        .withHint(
            result.hint().isEmpty() || advice.isEmpty()
                ? result.hint() + advice
                : result.hint() + "; " + advice);
  }

  /** A path that does not fit the stored files is a usage error, although a node reports it. */
  private static CommandResult ofFailure(DefiniteFailure e) {
    StoreRefusal refusal = StoreRefusal.of(e.failure().getMessage());
    String message = refusal.reword(e.failure().getMessage());
    return switch (e.code()) {
      case BAD_PATH -> new CommandResult(2, message, "a remote path looks like /folder/file");
      case NOT_FOUND, NOT_A_FOLDER ->
          new CommandResult(
              2, message, refusal == StoreRefusal.MISSING_FOLDER ? "" : "ls / shows what there is");
      case IS_A_FOLDER -> new CommandResult(2, message, "name a file in it, or see ls");
      case NO_SPACE ->
          new CommandResult(
              2,
              message,
              refusal == StoreRefusal.FULL_FOLDER
                  ? "several folders hold more than one"
                  : "free some space on the nodes' disk, then try again");
      default -> new CommandResult(1, message, "");
    };
  }

  /** A missing or unusable local file is a usage error. A full disk is a failure. */
  private CommandResult ofFile(Throwable thrown) {
    String what = Style.sanitize(ErrorText.of(thrown));
    if (thrown instanceof IOException e && FileErrors.isNoSpace(e)) {
      boolean own = what.contains(Style.sanitize(lab.settings().home().toString()));
      return new CommandResult(
          1, what, own ? FileErrors.NO_SPACE_HINT : "free some space, or write to another disk");
    }
    boolean named = thrown instanceof FileSystemException || thrown instanceof InvalidPathException;
    return new CommandResult(named ? 2 : 1, what, "");
  }
}
