// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import java.util.stream.LongStream;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.CallOptions;
import sandstore.lab.command.shared.FileFields;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.command.shared.SiteReport;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Consistency;
import sandstore.proto.ExposedFile;
import sandstore.proto.ExposedResponse;
import sandstore.proto.Failure;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.Restore;
import sandstore.wire.DefiniteFailure;

/** Brings back the versions that had reached a second site. Each file is one log entry. */
record SafeRestore(CommandContext context, CallOptions options) {
  /**
   * Whether a restore without {@code --safe} names the safe version: by its number, or because it
   * is the newest older one.
   */
  boolean isMeant(Restore restore) throws InterruptedException {
    if (context.view().sites().isEmpty()) {
      return false;
    }
    return context
        .client()
        .versions()
        .list(restore.getPath(), "", options.call(context))
        .getFilesList()
        .stream()
        .filter(file -> file.hasSafe() && file.getPath().equals(restore.getPath()))
        .anyMatch(file -> isMeant(file, restore.getVersion()));
  }

  private static boolean isMeant(FileHistory file, long asked) {
    long safe = file.getSafe().getVersion();
    LongStream older =
        file.getVersionsList().stream()
            .filter(version -> !version.getCurrent())
            .mapToLong(version -> version.getInfo().getVersion());
    return asked == 0
        ? older.allMatch(number -> number < safe)
        : asked == safe && older.noneMatch(number -> number == safe);
  }

  /** Restores a file, or the unavailable files below a folder. */
  void run(String path) throws InterruptedException {
    if (context.view().sites().isEmpty()) {
      throw new UsageException(
          "only a cluster with sites has safe versions",
          "ls --versions " + RemoteFiles.typed(path));
    }
    if (!context.client().stat(path, options.call(context)).getInfo().getFolder()) {
      restore(path);
      return;
    }
    int restored = 0;
    ExposedResponse found = ask(path);
    for (; found.getRestorableFiles() > 0; found = ask(path)) {
      for (ExposedFile file : found.getFilesList()) {
        if (file.getUnavailable() && file.getSafeVersion() != 0) {
          restore(file.getPath());
          context.changed("restore", file.getPath());
          restored++;
        }
      }
    }
    SiteReport.unavailable(found, SiteReport.FEW_FILES).forEach(context::note);
    if (restored == 0) {
      throw new DefiniteFailure(
          Failure.Code.NOT_FOUND, "no unavailable file in " + path + " has a safe version");
    }
  }

  private ExposedResponse ask(String path) {
    return SiteReport.ask(context.cluster(), path, Consistency.LINEARIZABLE)
        .orElseThrow(() ->
            new DefiniteFailure(
                Failure.Code.UNREACHABLE,
                "no node could list the unavailable files; run the command again to continue"));
  }

  private void restore(String path) throws InterruptedException {
    FileInfo info =
        context
            .client()
            .versions()
            .restore(
                Restore.newBuilder().setPath(path).setSafe(true).build(), options.call(context));
    context.result(
        FileFields.of(info),
        "restored " + RemoteFiles.describe(info),
        Style.DIM.of("the unreadable version is kept as an older version"));
  }
}
