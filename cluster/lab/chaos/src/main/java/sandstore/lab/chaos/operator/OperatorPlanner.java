// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import sandstore.lab.chaos.operator.OperatorStep.Kind;
import sandstore.proto.Policy;
import sandstore.wire.chunk.PlacementName;

/**
 * Draws a plan from a seed. It follows which nodes its steps have probably stopped, so that most
 * steps are possible. A step that is not is refused, and that is a test, too.
 */
public final class OperatorPlanner {
  private static final int MAX_NODES = 8;

  private record Layout(int nodes, int zones, String sites, String witness, int data, int parity) {}

  private static final List<Layout> LAYOUTS =
      List.of(
          new Layout(3, 3, "", "", 2, 1),
          new Layout(4, 2, "", "", 2, 2),
          new Layout(5, 5, "", "", 2, 2),
          new Layout(5, 2, "", "", 2, 2),
          new Layout(6, 3, "", "", 3, 2),
          new Layout(5, 3, "", "", 2, 1),
          new Layout(5, 3, "2+2+1", "site3", 2, 2),
          new Layout(6, 3, "3+2+1", "site3", 2, 2),
          new Layout(5, 3, "2+2+1", "", 2, 1));

  private final Random random;
  private final OperatorPlan cluster;
  private final List<OperatorStep> steps = new ArrayList<>();
  private final List<String> members = new ArrayList<>();
  private final List<String> stopped = new ArrayList<>();
  private final List<String> written = new ArrayList<>();
  private int lastNode;

  private OperatorPlanner(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong()); // near seeds begin alike in Random
    Layout layout = pick(LAYOUTS);
    SortedMap<String, Policy> folders = new TreeMap<>();
    folders.put("/plain", Policy.getDefaultInstance());
    folders.put(
        "/kept", Policy.newBuilder().setVersions(2).setCompress(random.nextBoolean()).build());
    folders.put("/coded", stored(layout.data(), layout.parity()));
    folders.put("/shared", deduplicated(layout));
    if (layout.sites().isEmpty()) {
      folders.put("/own", stored(1, pick(List.of(0, 1, 2))));
    } else {
      folders.put(
          "/async", Policy.newBuilder().setAsync(true).setVersions(random.nextInt(2)).build());
    }
    cluster =
        new OperatorPlan(
            layout.nodes(),
            layout.zones(),
            layout.sites(),
            layout.witness(),
            layout.sites().isEmpty() && random.nextInt(3) == 0
                ? pick(PlacementName.all())
                : PlacementName.DEFAULT,
            random.nextInt(4) == 0 ? 2 : 3,
            folders,
            List.of());
    while (lastNode < layout.nodes()) {
      members.add("node" + ++lastNode);
    }
  }

  /** Deduplication, with a random choice of the other options. */
  private Policy deduplicated(Layout layout) {
    Policy form =
        random.nextBoolean() ? stored(layout.data(), layout.parity()) : Policy.getDefaultInstance();
    return form.toBuilder()
        .setDedup(true)
        .setCompress(random.nextInt(3) == 0)
        .setVersions(random.nextInt(2))
        .setChunkSize(random.nextBoolean() ? 0 : OperatorPlan.LARGE_BYTES)
        .build();
  }

  private static Policy stored(int data, int parity) {
    return Policy.newBuilder().setData(data).setParity(parity).build();
  }

  /**
   * Returns the plan of a seed.
   *
   * @param length the number of steps; a few more may follow, to finish a procedure
   */
  public static OperatorPlan plan(long seed, int length) {
    OperatorPlanner planner = new OperatorPlanner(seed);
    for (String folder : planner.cluster.folders().keySet()) {
      planner.put(folder + "/a");
    }
    while (planner.steps.size() < length) {
      planner.draw();
    }
    return planner.cluster.with(planner.steps);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void add(Kind kind, String target) {
    steps.add(new OperatorStep(kind, target));
  }

  private void sometimes(Kind kind, String target) {
    if (random.nextInt(3) > 0) {
      add(kind, target);
    }
  }

  private void draw() {
    String node = pick(members);
    switch (random.nextInt(24)) {
      case 0, 1 -> put(pick(cluster.paths()));
      case 2, 3 ->
          steps.add(
              new OperatorStep(
                  pick(List.of(Kind.MOVE, Kind.COPY)), pick(written), pick(cluster.paths())));
      case 4 ->
          add(pick(List.of(Kind.DRAIN, Kind.END_DRAIN, Kind.FILL_DISK, Kind.FREE_DISK)), node);
      case 5, 6 -> remove(node);
      case 7 -> addNode();
      case 8 -> add(Kind.REBALANCE, "");
      case 9, 10 -> corrupt();
      case 11 -> {
        add(Kind.KILL, node);
        stopped.add(node);
        if (random.nextInt(3) == 0) {
          add(Kind.WIPE, node);
        }
      }
      case 12, 13 -> outage();
      case 14, 15 -> startOne();
      case 16 -> {
        add(Kind.RESTART, "");
        stopped.clear();
      }
      case 17 ->
          steps.add(
              pick(
                  List.of(
                      new OperatorStep(Kind.RECOVER, ""),
                      new OperatorStep(Kind.SET_COPIES, "3"),
                      new OperatorStep(Kind.DELETE, pick(written)))));
      case 18 -> convert();
      case 19, 20 -> put(pick(cluster.pathsIn("/shared")));
      case 23 -> refuseChunks(node);
      default -> add(Kind.WAIT, "");
    }
  }

  private void put(String path) {
    add(random.nextInt(4) == 0 ? Kind.PUT_SMALL : Kind.PUT_LARGE, path);
    written.add(path);
  }

  /** Brings a file of another form into a folder, and converts the folder. */
  private void convert() {
    String folder = pick(List.copyOf(cluster.folders().keySet()));
    steps.add(new OperatorStep(Kind.COPY, pick(written), pick(cluster.pathsIn(folder))));
    add(Kind.CONVERT, folder);
  }

  private String zone() {
    return (cluster.sites().isEmpty() ? "zone" : "site") + (1 + random.nextInt(cluster.zones()));
  }

  private void addNode() {
    if (members.size() < MAX_NODES) {
      add(Kind.ADD, zone());
      members.add("node" + ++lastNode);
    }
  }

  private void remove(String node) {
    if (random.nextBoolean()) {
      add(Kind.DRAIN, node);
      sometimes(Kind.WAIT, "");
    }
    boolean force = random.nextInt(4) == 0;
    add(force ? Kind.FORCE_REMOVE : Kind.REMOVE, node);
    if (force && members.size() > 2) {
      members.remove(node);
    }
    if (random.nextBoolean()) {
      addNode();
    }
  }

  private void corrupt() {
    String path = pick(written);
    for (int i = random.nextInt(3); i >= 0; i--) {
      String node = pick(members);
      steps.add(new OperatorStep(Kind.CORRUPT, node, path));
      if (random.nextInt(3) == 0) {
        add(Kind.FILL_DISK, node);
      }
    }
    if (random.nextBoolean()) {
      add(Kind.SCRUB, "");
    }
  }

  /** A node refuses chunks while a file is written, and then gets its remedy. */
  private void refuseChunks(String node) {
    boolean quarantine = random.nextBoolean();
    add(quarantine ? Kind.QUARANTINE : Kind.FAIL_FSYNC, node);
    put(pick(cluster.paths()));
    sometimes(Kind.WAIT, "");
    add(Kind.KILL, node);
    if (quarantine) {
      add(Kind.WIPE, node);
    }
    add(Kind.START, node);
  }

  /** A zone goes down. When it returns, another one may go down at once. */
  private void outage() {
    String zone = zone();
    add(Kind.KILL, zone);
    sometimes(Kind.WAIT, "");
    if (random.nextInt(4) == 0) {
      stopped.add(zone);
      return;
    }
    if (random.nextInt(3) == 0) {
      String other = zone();
      add(Kind.KILL, other);
      stopped.add(other);
    }
    add(Kind.START, zone);
    sometimes(Kind.WAIT, "");
  }

  private void startOne() {
    if (!stopped.isEmpty()) {
      add(Kind.START, stopped.remove(random.nextInt(stopped.size())));
    }
  }
}
