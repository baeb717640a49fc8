// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.client.Call;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.chaos.model.ClusterTarget;
import sandstore.lab.chaos.model.ModelRun;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.Policy;
import sandstore.wire.object.ObjectKeys;

/** The reference model agrees with a cluster when appends change the chunk size of a file. */
@Tag("slow")
class AppendModelTest {
  @TempDir Path folder;

  @Test
  void versionsShareSmallChunksUnderEachPolicy() throws Exception {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow("up raft");
      Cluster cluster = lab.cluster().orElseThrow();
      cluster.format().require(ObjectKeys.BUCKET_FORMAT);
      Map<String, Policy.Builder> policies =
          Map.of(
              "/plain",
              Policy.newBuilder(),
              "/compressed",
              Policy.newBuilder().setCompress(true),
              "/shared",
              Policy.newBuilder().setDedup(true),
              "/coded",
              Policy.newBuilder().setData(2).setParity(1));
      for (var policy : policies.entrySet()) {
        lab.runOrThrow("mkdir " + policy.getKey());
        appendAndCompare(cluster, policy.getKey(), policy.getValue().setVersions(9).build());
      }
    }
  }

  private static void appendAndCompare(Cluster cluster, String bucket, Policy policy)
      throws Exception {
    String file = bucket + "/log";
    Policy none = Policy.getDefaultInstance();
    try (var store =
        new ClusterTarget(cluster.client(), Call.DEFAULT, cluster.spec().chunkSize())) {
      ModelRun run = new ModelRun(store, bucket, cluster.spec().chunkSize());
      for (ModelStep step :
          List.of(
              new ModelStep(ModelStep.Kind.POLICY, bucket, "", 0, policy),
              new ModelStep(ModelStep.Kind.PUT, file, "", 200 << 10, none),
              new ModelStep(ModelStep.Kind.APPEND, file, "", 100, none),
              new ModelStep(ModelStep.Kind.APPEND, file, "", 70 << 10, none),
              new ModelStep(ModelStep.Kind.COPY, file, file + "2", 0, none),
              new ModelStep(ModelStep.Kind.RESTORE_VERSION, file, "", 1, none),
              new ModelStep(ModelStep.Kind.APPEND, file, "", 10, none))) {
        assertThat(run.run(step)).as(step.line()).isTrue();
        run.compareChanges();
      }
      assertThat(store.manifest(file, 2).getChunksList()).as(file).hasSize(4);
    }
  }
}
