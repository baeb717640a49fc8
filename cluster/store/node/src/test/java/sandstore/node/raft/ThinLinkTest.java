package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.Address;
import sandstore.proto.MakeFolder;
import sandstore.proto.Operation;
import sandstore.wire.AddressBook;
import sandstore.wire.LinkRules;
import sandstore.wire.NodeId;

/** A follower catches up over real connections of 2 Mbit/s. */
@Tag("slow")
final class ThinLinkTest {
  private static final int BYTES_PER_SECOND = 250_000;

  @TempDir Path temp;

  @Test
  void aFollowerGetsBatchesAndOneLargeEntryThatOutlastTheTimeout() throws IOException {
    try (Group group = new Group(temp, 3)) {
      group.startAll();
      Group.Member follower = group.member(3);
      group.isolate(follower.id);
      long session = Group.untilAnswered(() -> Group.openSession(group.awaitLeader()));
      Group.untilAnswered(() -> propose(group, session, 100, 6_000));
      long last = Group.untilAnswered(() -> propose(group, session, 1, 800_000));

      assertThat(follower.state().getLastIndex()).isLessThan(last - 100);

      try (ThinLink link = new ThinLink(follower.server.getPort(), BYTES_PER_SECOND)) {
        AddressBook book =
            AddressBook.of(
                group.members().stream()
                    .map(m -> address(m.id, m.equals(follower) ? link.port() : m.server.getPort()))
                    .toList());
        for (Group.Member member : group.members()) {
          member.channels.follow(book);
          member.gate.obey(LinkRules.of(List.of()));
        }

        await().until(() -> follower.state().getAppliedIndex() >= last);
        group.awaitAgreement();
      }
    }
  }

  /** Returns the last index. The names are too long for a folder, but the log holds them. */
  private static long propose(Group group, long session, int count, int bytes) {
    Group.Member leader = group.awaitLeader();
    Operation operation =
        Group.makeFolder(session, 1).toBuilder()
            .setMakeFolder(MakeFolder.newBuilder().setPath("/" + "x".repeat(bytes)))
            .build();
    var outcomes =
        LongStream.range(0, count).mapToObj(i -> leader.journal.propose(operation)).toList();
    outcomes.forEach(CompletableFuture::join);
    return leader.state().getLastIndex();
  }

  private static Address address(NodeId node, int port) {
    return Address.newBuilder().setNode(node.name()).setHost("127.0.0.1").setPort(port).build();
  }
}
