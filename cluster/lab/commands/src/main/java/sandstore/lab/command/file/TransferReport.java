package sandstore.lab.command.file;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.client.Progress;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.command.shared.FileFields;
import sandstore.lab.command.shared.PolicyFields;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.command.shared.StorageText;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.explain.UploadTimeText;
import sandstore.lab.health.Problems;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.Survival;
import sandstore.lab.view.SurvivalFields;
import sandstore.lab.view.SurvivalText;
import sandstore.proto.ChunkRef;
import sandstore.proto.FileInfo;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.clock.ClusterClock;

/** Reports the progress of a transfer, at most every 50 ms, and its result. */
final class TransferReport implements Progress {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** For fewer bytes, a rate would measure the operation's latency. */
  private static final long MIN_BYTES_FOR_RATE = 1 << 20;

  /** A large file takes long without being slow. */
  private static final long USUAL_BYTES_PER_MICRO = 10;

  private final CommandContext context;
  private final String task;
  private final long started = System.nanoTime();
  private final long lagAtStart;
  private final ClusterClock clock;
  private final long startedOnClock;

  /** The first chunk makes each process load its code. That delay says nothing about the store. */
  private final boolean first;

  private long reported;
  private long moved;
  private long chunkMicros;
  private OptionalInt copies = OptionalInt.empty();
  private List<ChunkRef> chunks = List.of();

  /**
   * The numbers on storage are those of the new chunks. They are absent if the file shares its
   * chunks.
   *
   * @param seconds the duration of the transfer
   * @param copies the smallest number of nodes that stored one of the chunks
   * @param shared true if the file shares the chunks of an equal file
   * @param stored if a policy applies
   * @param survivesNodes the same as {@code survives.available.nodes}
   * @param remark a warning about the local file
   */
  @ResultKind({"put", "append"})
  record Uploaded(
      @JsonUnwrapped FileFields file,
      double seconds,
      @Nullable Integer copies,
      @Nullable Boolean shared,
      @JsonUnwrapped PolicyFields.@Nullable Storage stored,
      @Nullable Integer survivesNodes,
      @Nullable SurvivalFields survives,
      @Nullable String remark) {}

  TransferReport(CommandContext context, String task) {
    this.context = context;
    this.task = task;
    this.clock = context.clock();
    this.startedOnClock = clock.nanos();
    this.first = context.view().operations().chain().isEmpty();
    this.lagAtStart = clock.lagNanos();
  }

  @Override
  public synchronized void moved(long bytes, long total, String detail) {
    moved = bytes;
    show(bytes, total, detail);
  }

  @Override
  public synchronized void hashed(long bytes, long total) {
    show(bytes, total, "looking for an identical file");
  }

  private void show(long bytes, long total, String detail) {
    long now = System.nanoTime();
    if (now - reported >= INTERVAL_NANOS || bytes == total) {
      reported = now;
      context.progress(task, bytes, total, "bytes", detail);
    }
  }

  @Override
  public synchronized void stored(int fewest) {
    copies = OptionalInt.of(fewest);
  }

  @Override
  public synchronized void storedAs(List<ChunkRef> stored) {
    chunks = stored;
  }

  @Override
  public synchronized void sentChunksIn(Duration time) {
    chunkMicros = time.toNanos() / 1000;
  }

  /**
   * Replies with the stored file, and warns if a chunk has too few copies so far.
   *
   * @param remark of the source; may be empty
   */
  synchronized void uploaded(String kind, FileInfo info, String remark) {
    List<String> text = new ArrayList<>();
    text.add(RemoteFiles.describe(info) + storage(info) + timing());
    int replicas = context.spec().replicas();
    SiteGroups sites = context.cluster().view().sites().groups();
    boolean lags =
        !info.getShared()
            && !sites.isEmpty()
            && chunks.stream()
                .anyMatch(chunk ->
                    !sites.survivesAnySite(
                        Lists.transform(ChunkRefs.nodes(chunk), NodeId::new),
                        Redundancy.of(chunk).needed()));
    boolean own = !info.getShared();
    PolicyFields.Storage stored = null;
    if (lags) {
      text.add(
          Style.WARN.of("stored in only one site so far; \"sites\" shows the replication lag"));
    } else if (own && info.hasPolicy() && !chunks.isEmpty()) {
      describeStorage(text);
      stored = PolicyFields.Storage.of(info, chunks, context.spec());
    } else if (own && copies.orElse(replicas) < replicas) {
      text.add(incomplete(copies.getAsInt(), replicas, "copies"));
    }
    SurvivalFields survives = own && !chunks.isEmpty() ? describeSurvival(info, text) : null;
    long micros = (clock.nanos() - startedOnClock) / 1000;
    if (!info.getShared()
        && !context.isInLesson()
        && micros >= UploadTimeText.SLOW_MICROS + moved / USUAL_BYTES_PER_MICRO
        && !(first && Problems.of(context.view()).isEmpty())) {
      context.note("slow write: " + UploadTimeText.of(chunkMicros, micros));
    }
    if (!remark.isEmpty()) {
      text.add(Style.WARN.of(Style.sanitize(remark)));
    }
    context.result(
        kind,
        new Uploaded(
            FileFields.of(info),
            seconds(),
            own && copies.isPresent() ? copies.getAsInt() : null,
            own ? null : true,
            stored,
            survives == null ? null : survives.available().nodes(),
            survives,
            Strings.emptyToNull(remark)),
        text);
  }

  /** How the new chunks are stored; empty for the cluster's default. */
  private String storage(FileInfo info) {
    if (info.getShared()) {
      return "; deduplicated" + (chunks.isEmpty() ? ", no data was sent" : " after the upload");
    }
    if (!info.hasPolicy() || chunks.isEmpty()) {
      return "";
    }
    return "; %s, %s%s on all disks"
        .formatted(
            StorageText.asStored(StoragePolicy.of(info.getPolicy()), chunks, context.spec()),
            uploadedBytes() == info.getLength() ? "" : "the new chunks take ",
            ByteSizes.of(StorageText.storedBytes(chunks)));
  }

  private static String incomplete(int stored, int wanted, String parts) {
    return Style.WARN.of(
        "only %s of %s %s %s stored; repair adds the rest when enough nodes are available"
            .formatted(stored, wanted, parts, stored == 1 ? "is" : "are"));
  }

  private void describeStorage(List<String> text) {
    ClusterSpec spec = context.spec();
    ChunkRef worst = Collections.min(chunks, Comparator.comparingInt(TransferReport::spare));

    int wanted = Redundancy.of(worst).nodes(spec.replicas());
    int have = ChunkRefs.nodes(worst).size();
    if (have < wanted) {
      text.add(incomplete(have, wanted, worst.getData() > 1 ? "fragments" : "copies"));
    }
  }

  /** A plain file in a cluster without zones gets only the fields, to keep its reply short. */
  private SurvivalFields describeSurvival(FileInfo info, List<String> text) {
    ClusterView view = context.view();
    SafetyRule rule = SafetyRule.inZones(view.zones());
    List<NodeId> counted = view.nodeIds(node -> view.abilities(node.id()).countsAsCopy());
    FaultTolerance bytes = FaultTolerance.NOTHING_TO_LOSE;
    for (ChunkRef chunk : chunks) {
      bytes = bytes.and(rule.survives(ReplicaList.of(chunk), counted::contains));
    }
    if (info.hasPolicy() || view.hasSharedZones()) {
      SurvivalText.warning(bytes, view).map(Style.WARN::of).ifPresent(text::add);
    }
    return Survival.now(bytes, view).fields(view);
  }

  private static int spare(ChunkRef chunk) {
    return ChunkRefs.nodes(chunk).size() - Redundancy.of(chunk).needed();
  }

  /** The bytes of the file that the new chunks hold. */
  synchronized long uploadedBytes() {
    return chunks.stream().mapToLong(ChunkRefs::plainLength).sum();
  }

  double seconds() {
    return (System.nanoTime() - started) / 1e9;
  }

  /** {@code 286 MiB in 2.1 s, 136 MiB/s}; only the time for a small file. */
  private synchronized String summary() {
    double seconds = Math.max(0.001, seconds());
    String time = String.format(Locale.ROOT, "%.1f s", seconds);
    if ((clock.lagNanos() - lagAtStart) / 1000 >= UploadTimeText.NOTABLE_LAG_MICROS) {
      return time
          + "; "
          + ClockSentences.duration(clock.nanos() - startedOnClock)
          + " of cluster time";
    }
    String rate = ByteSizes.of(Math.round(moved / seconds)) + "/s";
    String size = ByteSizes.of(moved);
    return moved < MIN_BYTES_FOR_RATE ? time : size + " in " + time + ", " + rate;
  }

  /** The summary in parentheses. A lesson shows it only with sites, where time is the subject. */
  String timing() {
    return context.isInLesson() && context.view().sites().isEmpty() ? "" : " (" + summary() + ")";
  }
}
