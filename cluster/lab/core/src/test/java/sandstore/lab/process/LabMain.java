package sandstore.lab.process;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import sandstore.wire.NodeId;
import sandstore.wire.program.Watchdog;

/** A lab to be killed: starts two children, pauses one, prints their ids, and waits. */
final class LabMain {
  private LabMain() {}

  public static void main(String[] args) throws Exception {
    LabHome labHome = LabHome.open(Path.of(args[0]));
    NodeSpawner spawner =
        new NodeSpawner(
            labHome,
            NodeSpawnerTest.child(),
            Optional.empty(),
            Watchdog.start(),
            new OrphanReaper(labHome));
    NodeProcess reader = NodeSpawnerTest.start(spawner, NodeId.of(1));
    NodeProcess paused = NodeSpawnerTest.start(spawner, NodeId.of(2));
    reader.listening().join();
    paused.listening().join();
    paused.pause();
    System.out.println(reader.pid() + " " + paused.pid());
    System.out.flush();
    new CountDownLatch(1).await();
  }
}
