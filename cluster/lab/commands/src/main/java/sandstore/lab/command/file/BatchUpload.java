// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.error.ErrorText;

/** Finds the files and folders that one {@code put} stores, and their paths in the store. */
final class BatchUpload {
  /** Stores one file. */
  interface Uploader {
    FileInfo put(LocalSource source, String path, Progress progress)
        throws IOException, InterruptedException;
  }

  private final CommandContext context;
  private final Call call;
  private final boolean recursive;
  private final Uploader uploader;
  private final BatchTransfer batch;

  BatchUpload(CommandContext context, Call call, boolean recursive, Uploader uploader) {
    this.context = context;
    this.call = call;
    this.recursive = recursive;
    this.uploader = uploader;
    this.batch = new BatchTransfer(context, "put", call);
  }

  /**
   * Stores the sources in the folder {@code to}. As with {@code cp -r}, a single source gets that
   * name if there is no such folder.
   */
  void run(List<String> sources, String to) throws IOException, InterruptedException {
    String folder = RemoteFiles.path(to);
    boolean into = isFolder(folder);
    if (!into && (sources.size() > 1 || to.endsWith("/"))) {
      throw new UsageException(
          "the last argument must be a folder of the store, but "
              + Style.sanitize(folder)
              + " is not",
          "end the line with . or /, or make the folder: mkdir " + RemoteFiles.typed(folder));
    }
    Map<String, Path> byTarget = new LinkedHashMap<>();
    for (String source : sources) {
      Path local = context.local(source);
      if (!Files.exists(local, LinkOption.NOFOLLOW_LINKS)) {
        throw new UsageException(
            "there is no file " + Style.sanitize(local.toString()),
            "pwd shows where local paths begin");
      }
      String target = into ? RemoteFiles.in(folder, RemoteFiles.name(local.toString())) : folder;
      Path other = byTarget.put(target, local);
      if (other != null && !other.equals(local)) {
        throw new UsageException(
            Style.sanitize(other + " and " + local + " would both be " + target),
            "store them in different folders");
      }
    }
    for (var entry : byTarget.entrySet()) {
      add(entry.getValue(), entry.getKey());
    }
    batch.run(into && byTarget.size() == 1 ? byTarget.keySet().iterator().next() : folder);
  }

  private boolean isFolder(String path) throws InterruptedException {
    try {
      return context.client().stat(path, call).getInfo().getFolder();
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  private void add(Path local, String path) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    try {
      if (Files.isRegularFile(local)) {
        batch.addFile(
            path,
            Files.size(local),
            progress -> {
              try (LocalSource source = LocalSource.open(context, local.toString())) {
                var unused = uploader.put(source, path, progress);
              }
            });
      } else if (!Files.isDirectory(local)) {
        batch.addRefused(path, "it is not a regular file");
      } else if (!recursive) {
        batch.addRefused(path, "it is a folder; add -r");
      } else if (Files.isSameFile(local, context.lab().home())) {
        // It has the lab's keys, and reading its lock file would release the lock.
        context.note("skipped the lab's home folder, " + Style.sanitize(local.toString()));
      } else {
        addFolder(local, path);
      }
    } catch (IOException e) {
      batch.addRefused(path, ErrorText.of(e));
    }
  }

  /** A link in a folder could lead anywhere, or in a circle. */
  private void addFolder(Path local, String path) throws IOException, InterruptedException {
    List<Path> entries = MoreFiles.listFiles(local).stream().sorted().toList();
    batch.addFolder(path, progress -> context.client().makeFolder(path, true, call));
    for (Path entry : entries) {
      String below = RemoteFiles.in(path, String.valueOf(entry.getFileName()));
      if (Files.isSymbolicLink(entry)) {
        batch.addRefused(below, "the store does not support symbolic links");
      } else {
        add(entry, below);
      }
    }
  }
}
