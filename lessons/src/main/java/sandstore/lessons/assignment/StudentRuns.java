// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.experiment.AssignedRuns;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lab.experiment.SeededRun;
import sandstore.lab.record.Recording;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.Item;
import sandstore.lessons.work.Student;
import sandstore.lessons.work.UngradableException;
import sandstore.lessons.work.WorkNotes;

/** Lets the command {@code experiment} run a student's item, and show the run in a submission. */
@AutoService(AssignedRuns.class)
public final class StudentRuns implements AssignedRuns {
  @Override
  public Optional<SeededRun> assigned(CommandContext context, String name) throws IOException {
    Path home = context.lab().home();
    Student student = Student.in(home);
    if (!student.isKnown() || !Files.exists(AssignmentFiles.copyIn(home))) {
      return Optional.empty();
    }
    List<Item> items;
    try {
      items = AssignmentFiles.open(context, AssignmentFiles.copyIn(home)).items();
    } catch (UsageException e) {
      context.note("this run does not count for your assignment: " + e.getMessage());
      return Optional.empty();
    }
    return Streams.stream(Iterables.filter(items, ExperimentItem.class))
        .filter(item -> item.experiment().name().equals(name))
        .findFirst()
        .map(item -> item.runOf(student));
  }

  @Override
  public ExperimentResult handedIn(CommandContext context, Path file) throws IOException {
    String name = MoreFiles.getNameWithoutExtension(file).replaceFirst("^experiment-", "");
    var refusal =
        new UsageException(
            Style.sanitize(file.getFileName() + " has no finished run of an experiment"),
            "name a file such as notes/experiment-tail.rec in an unpacked submission");
    try {
      return ExperimentItem.runIn(context, name, WorkNotes.of(Recording.read(file)))
          .orElseThrow(() -> refusal);
    } catch (UngradableException _) {
      throw refusal;
    }
  }
}
