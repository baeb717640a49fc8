package sandstore.lab.attach;

import java.util.Optional;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JobStatus;
import sandstore.lab.reply.ReceivedFields;
import sandstore.lab.reply.Reply;
import sandstore.proto.Ending;
import sandstore.proto.Progress;
import sandstore.proto.Result;
import sandstore.proto.RunResponse;

/** Converts replies and command results to messages and back. Pure. */
final class ReplyCodec {
  private ReplyCodec() {}

  static RunResponse of(Reply reply) {
    RunResponse.Builder response = RunResponse.newBuilder();
    if (reply instanceof Reply.Result r) {
      response.setResult(
          Result.newBuilder()
              .setKind(r.kind())
              .addAllFields(FieldCodec.of(r.fields()))
              .addAllText(r.text())
              .setJson(r.json()));
    } else if (reply instanceof Reply.Note note) {
      response.setNote(note.text()).setJobFailed(note.jobFailed());
      note.job().ifPresent(job -> response.setJob(job.number()));
      note.job()
          .flatMap(JobStatus::result)
          .ifPresent(end -> response.setJobEnding(of(end).getEnding()));
    } else if (reply instanceof Reply.Progress p) {
      response.setProgress(
          Progress.newBuilder()
              .setTask(p.task())
              .setDone(p.done())
              .setTotal(p.total())
              .setUnit(p.unit())
              .setDetail(p.detail())
              .addAllChart(p.chart()));
    }
    return response.build();
  }

  static RunResponse of(CommandResult result) {
    return RunResponse.newBuilder()
        .setEnding(
            Ending.newBuilder()
                .setStatus(result.status())
                .setMessage(result.message())
                .setHint(result.hint())
                .setInterrupted(result.wasInterrupted()))
        .build();
  }

  static CommandResult result(Ending message) {
    return new CommandResult(
        message.getStatus(), message.getMessage(), message.getHint(), message.getInterrupted());
  }

  private static Optional<JobStatus> job(RunResponse note) {
    Optional<CommandResult> end =
        note.hasJobEnding() ? Optional.of(result(note.getJobEnding())) : Optional.empty();
    return note.getJob() == 0 ? Optional.empty() : Optional.of(new JobStatus(note.getJob(), end));
  }

  /** Empty for the end of a line, for a question, and for kinds from a later version. */
  static Optional<Reply> reply(RunResponse response) {
    return switch (response.getWhatCase()) {
      case RESULT -> {
        Result r = response.getResult();
        var fields = FieldCodec.fields(r.getFieldsList());
        yield Optional.of(
            new Reply.Result(
                r.getKind(),
                new ReceivedFields(fields),
                r.getTextList(),
                r.getJson(),
                ScreenResultCodec.decode(r.getKind(), fields)));
      }
      case NOTE -> Optional.of(new Reply.Note(response.getNote(), job(response)));
      case PROGRESS -> {
        Progress p = response.getProgress();
        yield Optional.of(
            new Reply.Progress(
                p.getTask(),
                p.getDone(),
                p.getTotal(),
                p.getUnit(),
                p.getDetail(),
                p.getChartList()));
      }
      case ENDING, QUESTION, WHAT_NOT_SET -> Optional.empty();
    };
  }
}
