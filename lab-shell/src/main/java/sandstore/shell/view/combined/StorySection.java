// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.Map;
import sandstore.lab.event.LabEvent;
import sandstore.lab.health.LostWrites;
import sandstore.lab.health.Problems;
import sandstore.lab.health.QuorumState;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.HealthHeadlines;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;

/** The sentence on the state, the alerts and the story of the client, for the web page. */
public final class StorySection implements PageSection {
  private final ClientStory client = new ClientStory();
  private final LostWrites lostWrites = new LostWrites();

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    client.add(event);
    lostWrites.add(event);
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    var health = new HealthHeadlines(Problems.of(view, lostWrites.headline(nanos)));
    ClientStory.Scene scene = client.scene(view, nanos, lostWrites::includes);
    state.replace(
        "story",
        Map.of(
            "state",
            StateSentence.of(view, health),
            "facts",
            StateSentence.neutral(view, health.problems()),
            "client",
            scene.steps(),
            "operation",
            scene.operation().toString(),
            "stage",
            scene.stage(),
            "tone",
            scene.ink().label(),
            "s3",
            client.hasS3,
            "ended",
            scene.endedNanos() == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : state.millis(scene.endedNanos())));
    state.replace(
        "health",
        Map.of(
            "harm",
            health.hasHarm(),
            "quorum",
            QuorumState.of(view).hasMajority(),
            "alerts",
            health.alerts(view)));
  }
}
