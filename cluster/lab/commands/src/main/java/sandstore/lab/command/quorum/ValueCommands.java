// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.quorum;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.clients.ValueCall;
import sandstore.lab.cluster.clients.ValueClient;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.eventtext.ReplicaSentences;
import sandstore.lab.output.OutputDraft;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.reply.Verbatim;
import sandstore.lab.syntax.UsageException;
import sandstore.leaderless.Siblings;
import sandstore.leaderless.ValueLimits;
import sandstore.leaderless.VersionText;
import sandstore.proto.KeyVersions;
import sandstore.proto.ListKeysResponse;
import sandstore.proto.QuorumAnswer;
import sandstore.proto.QuorumCounted;
import sandstore.proto.ValueVersion;
import sandstore.wire.text.English;

/**
 * What {@code put}, {@code get}, {@code cat}, {@code stat}, {@code rm} and {@code ls} do with keys.
 */
public record ValueCommands(CommandContext context, ValueCall call) {
  /**
   * A read or a write in {@code leaderless}.
   *
   * @param versions more than one are siblings
   * @param vector what these versions have seen
   * @param answered the nodes of the quorum
   * @param repaired the nodes that a read has updated before it answered
   * @param text of {@code cat}, unless the key has siblings
   */
  @ResultKind("value")
  record KeyValue(
      String path,
      List<VersionFields> versions,
      List<String> vector,
      String coordinator,
      List<String> answered,
      List<String> repaired,
      @Verbatim @Nullable String text) {}

  /** One key of a listing. */
  record ListedKey(String path, List<VersionFields> versions) {}

  /**
   * {@code ls} in {@code leaderless}.
   *
   * @param more whether there are further keys
   * @param silent if not empty, keys may be missing, because these nodes did not answer
   */
  @ResultKind("keys")
  record KeyList(String path, List<ListedKey> keys, boolean more, List<String> silent) {}

  private ValueClient client() {
    return context.cluster().values();
  }

  private static String key(String path) {
    return RemoteFiles.canonical(path);
  }

  private void reply(QuorumCounted counted, @Nullable String content, List<String> text) {
    context.result(
        new KeyValue(
            counted.getKey(),
            VersionFields.of(counted.getResult()),
            counted.getResult().getVectorList().stream().map(VersionText::dot).toList(),
            counted.getCoordinator(),
            ReplicaSentences.counting(counted).stream().map(QuorumAnswer::getNode).toList(),
            counted.getRepairedList(),
            content),
        text);
  }

  /** Stores the bytes of the stream, and closes it. */
  public void put(InputStream source, String path) throws IOException, InterruptedException {
    byte[] value;
    try (source) {
      value = source.readNBytes(ValueLimits.VALUE_BYTES + 1);
    }
    if (value.length > ValueLimits.VALUE_BYTES) {
      throw new UsageException(
          "a value of leaderless has at most 1 MiB", "the topology raft stores large files");
    }
    written(client().put(key(path), ByteString.copyFrom(value), call));
  }

  /** Writes a tombstone. */
  public void remove(String path) throws InterruptedException {
    written(client().remove(key(path), call));
  }

  private void written(ValueClient.Written written) {
    QuorumCounted counted = written.counted();
    KeyVersions state = counted.getResult();
    List<String> text = new ArrayList<>();
    text.add(
        "%s: %s is acknowledged by %s (W=%s)"
            .formatted(
                Style.STRONG.of(Style.sanitize(counted.getKey())),
                VersionText.version(counted.getCreated()),
                ReplicaSentences.nodes(counted),
                counted.getNeeded()));
    if (written.replaced().size() > 1) {
      text.add("it replaces the siblings " + VersionText.versions(written.replaced()));
    }
    if (Siblings.conflict(state)) {
      text.add(
          Style.WARN.of(
              "%s has %s siblings of this key now, because the write had not seen the others"
                  .formatted(counted.getCoordinator(), state.getVersionsCount())));
    }
    reply(counted, null, text);
  }

  /** Shows the value, or all siblings. */
  public void cat(String path) throws InterruptedException {
    QuorumCounted read = client().get(key(path), false, call);
    List<ValueVersion> versions = read.getResult().getVersionsList();
    if (versions.size() == 1) {
      String content = versions.getFirst().getValue().toStringUtf8();
      reply(read, content, content.lines().map(Style::sanitize).toList());
      return;
    }
    List<String> text =
        new ArrayList<>(List.of(Style.WARN.of(siblings(read) + "; put replaces them")));
    for (ValueVersion version : versions) {
      String label = "  " + Style.DIM.of(VersionText.dot(version.getDot())) + "  ";
      List<String> lines = version.getValue().toStringUtf8().lines().map(Style::sanitize).toList();
      text.add(
          label
              + (version.getDeleted()
                  ? Style.DIM.of("deleted")
                  : lines.size() == 1 ? lines.getFirst() : ""));
      lines.stream().filter(_ -> lines.size() > 1).forEach(line -> text.add("    " + line));
    }
    reply(read, null, text);
  }

  private static String siblings(QuorumCounted read) {
    return Style.sanitize(read.getKey())
        + " has "
        + read.getResult().getVersionsCount()
        + " siblings";
  }

  /**
   * Writes the value to a local file.
   *
   * @param sibling the dot of the version to take; needed if there are several
   */
  public void get(String path, Path to, @Nullable String sibling)
      throws IOException, InterruptedException {
    OutputFile file = OutputFile.of(to, OutputKind.ANY);
    QuorumCounted read = client().get(key(path), false, call);
    List<ValueVersion> values =
        read.getResult().getVersionsList().stream()
            .filter(version -> !version.getDeleted())
            .toList();
    List<String> dots = values.stream().map(version -> VersionText.dot(version.getDot())).toList();
    if (sibling == null ? Siblings.conflict(read.getResult()) : !dots.contains(sibling)) {
      throw new UsageException(
          sibling == null
              ? siblings(read) + ", and get does not choose one"
              : "there is no sibling " + Style.sanitize(sibling),
          "add --sibling " + English.or(dots));
    }
    ValueVersion chosen = values.get(sibling == null ? 0 : dots.indexOf(sibling));
    try (OutputDraft draft = file.open(context::note)) {
      chosen.getValue().writeTo(draft.stream());
      var _ = draft.commit();
    }
    String line =
        "%s: %s (%s) -> %s"
            .formatted(
                Style.STRONG.of(Style.sanitize(read.getKey())),
                ByteSizes.of(chosen.getLength()),
                VersionText.dot(chosen.getDot()),
                to);
    reply(
        read.toBuilder().setResult(Siblings.summary(read.getResult())).build(),
        null,
        List.of(line));
  }

  /** Shows the versions, and the answer of each node in the quorum. */
  public void stat(String path) throws InterruptedException {
    QuorumCounted read = client().get(key(path), true, call);
    KeyVersions result = read.getResult();
    List<String> text = new ArrayList<>();
    text.add(
        Style.STRONG.of(Style.sanitize(read.getKey()))
            + ": "
            + VersionText.versions(result.getVersionsList()));
    text.add(
        result.getVectorCount() > 0
            ? "version vector " + VersionText.vector(result.getVectorList())
            : "timestamp " + Instant.ofEpochMilli(result.getVersions(0).getMillis()));
    text.add(
        "R=%s of %s answered, through %s:"
            .formatted(
                read.getNeeded(), English.and(read.getReplicasList()), read.getCoordinator()));
    ReplicaSentences.counting(read).stream()
        .map(answer -> "  " + ReplicaSentences.node(answer) + "  " + VersionText.versions(answer))
        .sorted()
        .forEach(text::add);
    reply(read, null, text);
  }

  /** Lists the key with this path, and all keys below it; with details, also their versions. */
  public void list(String path, String after, int limit, boolean details)
      throws InterruptedException {
    String start = key(path);
    List<KeyVersions> keys = new ArrayList<>();
    SortedSet<String> silent = new TreeSet<>();
    String last = after.isEmpty() || after.startsWith("/") ? after : RemoteFiles.in(start, after);
    do {
      ListKeysResponse page =
          client().list(start, last, Math.min(limit - keys.size(), ValueLimits.BATCH_KEYS), call);
      page.getKeysList().stream()
          .filter(state ->
              state.getKey().equals(start) || state.getKey().startsWith(RemoteFiles.in(start, "")))
          .forEach(keys::add);
      silent.addAll(page.getSilentList());
      last = page.getLast();
    } while (!last.isEmpty() && keys.size() < limit);
    List<String> text =
        new ArrayList<>(
            keys.stream()
                .map(state ->
                    line(state)
                        + (details ? "  " + VersionText.versions(state.getVersionsList()) : ""))
                .toList());
    if (keys.isEmpty()) {
      text.add(Style.DIM.of("no keys"));
    }
    if (!last.isEmpty()) {
      text.add(
          Style.DIM.of(
              "and more: ls " + RemoteFiles.typed(start) + " --after " + RemoteFiles.typed(last)));
    }
    if (!silent.isEmpty()) {
      text.add(
          Style.WARN.of(
              "keys may be missing or old, because " + English.and(silent) + " did not answer"));
    }
    List<ListedKey> listed =
        keys.stream().map(state -> new ListedKey(state.getKey(), VersionFields.of(state))).toList();
    context.result(
        new ScreenResult.LongText(),
        new KeyList(start, listed, !last.isEmpty(), List.copyOf(silent)),
        text);
  }

  private static String line(KeyVersions state) {
    return TextTable.row(
            "%10s  %s", ByteSizes.of(Siblings.bytes(state)), Style.sanitize(state.getKey()))
        + (Siblings.conflict(state)
            ? "  " + Style.WARN.of(state.getVersionsCount() + " siblings")
            : "");
  }
}
