package sandstore.lab.command.observe;

import com.google.auto.service.AutoService;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.eventtext.VotesPicture;
import sandstore.lab.view.ClusterView;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY, effect = Rights.Effect.OBSERVES)
@Command(
    name = "votes",
    headerHeading = "Looking",
    description = "Shows the latest elections: the candidates, their votes, and the winner.",
    footer = {"  kill leader", "  votes"})
public final class Votes implements LabCommand {
  @Override
  public void run(CommandContext context) {
    ClusterView view = context.cluster().view();
    var elections = view.elections().stream().map(Votes::fields).toList();
    context.result("votes", Map.of("elections", elections), VotesPicture.draw(view));
  }

  private static Map<String, Object> fields(ClusterView.Election e) {
    Map<String, Integer> tally = new TreeMap<>();
    e.tally().forEach((candidate, voters) -> tally.put(candidate.name(), voters.size()));
    return Map.of(
        "term",
        e.term(),
        "tally",
        tally,
        "leader",
        e.leader().map(NodeId::name).orElse(""),
        "outcome",
        e.outcome(),
        "voters",
        NodeId.names(e.voters()));
  }
}
