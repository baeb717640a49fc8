// SPDX-License-Identifier: Apache-2.0
package sandstore.node.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.node.metadata.Namespace.Effect;
import sandstore.proto.ChunkId;
import sandstore.wire.NodeId;

final class RevocableEffectsTest {
  private final List<Effect> done = new ArrayList<>();
  private final RevocableEffects effects = new RevocableEffects(done::add, 2);

  @Test
  void aDeletionWaitsUntilItsEntryIsStable() {
    effects.accept(garbage(3));
    effects.accept(garbage(4));
    assertThat(done).isEmpty();
    effects.stableUpTo(3);
    assertThat(done).containsExactly(garbage(3));
  }

  @Test
  void aDiscardedEntryDeletesNothingWhenAnotherTakesItsIndex() {
    effects.accept(garbage(3));
    effects.accept(garbage(4));
    effects.discardAfter(3);
    effects.stableUpTo(9);
    assertThat(done).containsExactly(garbage(3));
  }

  @Test
  void aMoveCanBeUndoneUntilItsEntryIsStable() {
    assertThat(effects.mayUndoMoves()).as("after a replay").isTrue();
    effects.stableUpTo(2);
    assertThat(effects.mayUndoMoves()).isFalse();
    effects.accept(new Effect.Placed(ChunkId.getDefaultInstance(), List.of(NodeId.of(1)), 3));
    assertThat(effects.mayUndoMoves()).isTrue();
    effects.stableUpTo(3);
    assertThat(effects.mayUndoMoves()).isFalse();
  }

  private static Effect garbage(long index) {
    return new Effect.Garbage(List.of(ChunkId.getDefaultInstance()), 0, index);
  }
}
