// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.output.OutputDraft;
import sandstore.lab.output.OutputFile;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.error.ErrorText;

/**
 * Copies a folder of the store to a local folder, while other clients may change it. It reports
 * each entry that it cannot copy, and continues with the others.
 */
final class BatchDownload {
  /** Fetches one file. */
  interface Downloader {
    FileInfo get(FileInfo file, OutputStream to, Progress progress) throws InterruptedException;
  }

  private final CommandContext context;
  private final Call call;
  private final Downloader downloader;
  private final BatchTransfer batch;
  private final LocalNames names = new LocalNames();

  BatchDownload(CommandContext context, Call call, Downloader downloader) {
    this.context = context;
    this.call = call;
    this.downloader = downloader;
    this.batch = new BatchTransfer(context, "get", call);
  }

  /**
   * @param resume the command that completes the copy
   */
  void run(String folder, Path to, String resume) throws InterruptedException {
    addFolder(folder, to);
    batch.run(to.toString(), resume);
  }

  private void addFolder(String path, Path to) throws InterruptedException {
    List<FileInfo> entries;
    try {
      entries = RemoteFiles.entries(context.client(), path, call);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND && e.code() != Failure.Code.NOT_A_FOLDER) {
        throw e;
      }
      addRemovedFolder(path);
      return;
    }
    if (entries.stream().anyMatch(entry -> entry.getPath().equals(path))) {
      addRemovedFolder(path); // a file has its name now
      return;
    }
    batch.addFolder(
        path,
        progress -> {
          makeFolder(path, to);
          return 0;
        });
    for (FileInfo entry : entries) {
      add(entry, to);
    }
  }

  /** This is a failure, because the copy lacks the files of a folder that was only moved. */
  private void addRemovedFolder(String path) {
    batch.addFolder(
        path,
        progress -> {
          throw new DefiniteFailure(
              Failure.Code.NOT_FOUND, "the folder was removed or moved during the copy");
        });
  }

  private void add(FileInfo entry, Path folder) throws InterruptedException {
    String path = entry.getPath();
    Path local;
    try {
      local = folder.resolve(RemoteFiles.name(path));
    } catch (InvalidPathException e) {
      batch.addRefused(path, "the local file system does not allow this name");
      return;
    }
    if (Files.isSymbolicLink(local)) {
      batch.addRefused(path, local + " is a symbolic link, which may lead out of the folder");
    } else if (entry.getFolder()) {
      addFolder(path, local);
    } else {
      batch.addFile(path, entry.getLength(), progress -> getFile(entry, local, progress));
    }
  }

  /** A file with an equal name must not arrive between the test and the claim. */
  private synchronized void makeFolder(String path, Path local) throws IOException {
    names.makeFolder(local, path);
  }

  private long getFile(FileInfo file, Path local, Progress progress)
      throws IOException, InterruptedException {
    names.requireFree(local, file.getPath());
    try (OutputDraft target = OutputFile.replacing(local).open(context::note)) {
      FileInfo read = downloader.get(file, target.stream(), progress);
      finish(target, local, file.getPath());
      return read.getLength();
    } catch (DefiniteFailure e) {
      if (e.code() == Failure.Code.TIMEOUT && clusterAnswers()) {
        // Only the nodes of this file are silent, so the batch continues.
        throw new DefiniteFailure(Failure.Code.UNREACHABLE, ErrorText.of(e), e);
      }
      throw e;
    } finally {
      names.claim(local, file.getPath()); // after a failure, this protects an earlier copy
    }
  }

  /** A file with an equal name may have arrived during the download. */
  private synchronized void finish(OutputDraft target, Path local, String path) throws IOException {
    names.requireFree(local, path);
    target.commit();
    names.claim(local, path);
  }

  private boolean clusterAnswers() throws InterruptedException {
    try {
      var unused = context.client().stat("/", call);
      return true;
    } catch (DefiniteFailure e) {
      return false;
    }
  }
}
