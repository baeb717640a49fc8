package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.client.Call;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.process.DiskDamage;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/** Corrupts a replica on a node's disk. */
@AutoService(Incident.class)
public final class CorruptChunk extends Incident {
  public CorruptChunk() {
    super("corrupt-chunk", "a corrupt copy", "a copy on the node that does not match its checksum");
  }

  @Override
  List<String> places(ClusterView view) {
    return view.running().stream()
        .filter(n -> n.chunks() > 0)
        .map(n -> n.id().name())
        .sorted()
        .toList();
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    return trace.reportedBy(place) && trace.event().hasReplicaCorrupt();
  }

  @Override
  void inject(Cluster cluster, String place, String file) throws InterruptedException {
    var manifest = cluster.client().manifest(file, Call.DEFAULT).getManifest();
    var chunks = manifest.getChunksList().stream().map(c -> ChunkKey.of(c.getId())).toList();
    if (cluster.hiddenFaults().corrupt(new NodeId(place), DiskDamage.chunks(chunks)).isEmpty()) {
      throw new UsageException(place + " has no copy to damage", "try another --seed");
    }
  }

  @Override
  String explain(String place) {
    return "bytes of a copy on " + place + " had changed on its disk";
  }
}
