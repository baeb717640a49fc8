package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.NodeRule;
import sandstore.wire.error.FileErrors;

/** The disk of a follower is full. */
@AutoService(Incident.class)
public final class FullDisk extends Incident {
  public FullDisk() {
    super("full-disk", "a full disk", "an event that reports no space left on the node");
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    Event event = trace.event();
    boolean refusedChunk =
        event.getChunkWritten().getReplicasList().stream()
            .anyMatch(
                copy -> copy.getNode().equals(place) && copy.getCode() == Failure.Code.NO_SPACE);
    // The operating system gives Java no error number, only its text.
    String error =
        event.getDiskFailed().getProblem()
            + event.getRpcFailed().getReason()
            + event.getNodeExited().getCause();
    boolean about =
        List.of(event.getNode(), event.getRpcFailed().getTo(), event.getNodeExited().getNode())
            .contains(place);
    return refusedChunk || (about && FileErrors.mentionsNoSpace(error));
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
    cluster
        .hiddenFaults()
        .addNodeRule(NodeRule.newBuilder().setNode(place).setDiskFull(true).build());
  }

  @Override
  String explain(String place) {
    return "the disk of " + place + " was full";
  }
}
