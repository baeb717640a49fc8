// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.FileFields;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.view.ClusterView;
import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.ListedVersion;
import sandstore.proto.VersionsResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.ReplicaList;

/** The table of {@code ls --versions}: a row for each version, newest first. */
final class VersionListing {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  /**
   * {@code ls --versions}.
   *
   * @param last as in {@code ls}
   */
  @ResultKind("versions")
  record Versions(String last, boolean more, String path, List<Version> versions) {}

  /**
   * @param safe true on the safe version of a file that a second site lacks
   */
  record Version(
      @JsonUnwrapped FileFields file, boolean current, boolean removed, @Nullable Boolean safe) {}

  private VersionListing() {}

  /**
   * @param after starts after this path
   * @param limit the number of files
   */
  static void show(CommandContext context, String path, String after, int limit, Call call)
      throws InterruptedException {
    StoreClient client = context.client();
    List<FileHistory> files = new ArrayList<>();
    String last = after;
    boolean more = true;
    while (more && files.size() < limit) {
      VersionsResponse page = client.versions().list(path, last, call);
      int room = limit - files.size();
      page.getFilesList().stream().limit(room).forEach(files::add);
      more = page.getMore() || page.getFilesCount() > room;
      last = files.isEmpty() ? last : files.get(files.size() - 1).getPath();
    }
    List<String> text = new ArrayList<>();
    List<Version> rows = new ArrayList<>();
    for (FileHistory file : files) {
      text.add(Style.STRONG.of(Style.sanitize(file.getPath())));
      for (ListedVersion version : file.getVersionsList()) {
        text.add(line(version));
        FileInfo info = version.getInfo().toBuilder().setPath(file.getPath()).build();
        rows.add(
            new Version(
                FileFields.of(info), version.getCurrent(), version.getRemovedIndex() != 0, null));
      }
      if (file.hasSafe()) {
        text.add(
            line(ListedVersion.newBuilder().setInfo(file.getSafe()).build())
                + "  "
                + safety(context, file, call));
        FileInfo info = file.getSafe().toBuilder().setPath(file.getPath()).build();
        rows.add(new Version(FileFields.of(info), false, false, true));
      }
    }
    if (files.isEmpty()) {
      boolean keeps = client.stat(path, call).getPolicy().getVersions() > 0;
      text.add(
          Style.DIM.of(
              "no older versions"
                  + (keeps
                      ? ""
                      : "; to keep them: policy " + RemoteFiles.typed(path) + " --versions 10")));
    }
    if (more) {
      text.add(
          Style.DIM.of(
              "and more: ls --versions "
                  + RemoteFiles.typed(path)
                  + " --after "
                  + RemoteFiles.typed(last)));
    }
    context.result(new Versions(last, more, path, rows), text);
  }

  /** The store retains a safe version also if its second site has since been lost. */
  private static String safety(CommandContext context, FileHistory file, Call call)
      throws InterruptedException {
    List<ChunkRef> chunks;
    try {
      chunks =
          context
              .client()
              .versions()
              .manifest(file.getPath(), file.getSafe().getVersion(), call)
              .getManifest()
              .getChunksList();
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
      return Style.DIM.of("no longer retained");
    }
    ClusterView view = context.view();
    SiteGroups sites = view.sites().groups();
    boolean safe = true;
    for (ChunkRef chunk : chunks) {
      ReplicaList list = ReplicaList.of(chunk);
      int needed = list.redundancy().needed();
      List<NodeId> members =
          list.nodes().stream().filter(node -> view.node(node).isPresent()).toList();
      if (members.stream().filter(node -> view.abilities(node).servesChunks()).count() < needed) {
        return Style.BAD.of("kept for restore --safe, but unreadable now");
      }
      safe &=
          sites.survivesAnySite(
              members.stream().filter(node -> view.abilities(node).countsAsCopy()).toList(),
              needed);
    }
    return safe
        ? Style.GOOD.of("safe: in two sites")
        : Style.WARN.of("kept for restore --safe; it now depends on one site");
  }

  private static String line(ListedVersion version) {
    FileInfo info = version.getInfo();
    String state =
        version.getCurrent()
            ? Style.GOOD.of("current")
            : version.getRemovedIndex() == 0
                ? ""
                : Style.WARN.of(
                    "removed " + TIME.format(Instant.ofEpochMilli(version.getRemovedMillis())));
    return TextTable.row(
            "  version %-4s %10s  %s  %s",
            info.getVersion(),
            ByteSizes.of(info.getLength()),
            TIME.format(Instant.ofEpochMilli(info.getModifiedMillis())),
            state)
        .stripTrailing();
  }
}
