package sandstore.lab.command.observe;

import static sandstore.lab.Allow.Caller.ALL;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.ReportedCall;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Event;
import sandstore.wire.rpc.RpcKinds;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(to = ALL, options = "--kind --node --limit")
@Command(
    name = "messages",
    headerHeading = "Looking",
    description = "Shows the latest calls between nodes: sent, answered, lost, held.",
    footer = {
      "Heartbeats between nodes appear only with --kind MemberHeartbeat.",
      "",
      Help.WORDS,
      "  RPC: a remote procedure call, which is a request and its reply",
      "",
      "  messages",
      "  messages --kind RequestVote",
      "  messages --node node2 --limit 50",
      "",
      "Related words: traffic, rpc, packets, trace, sniff, heartbeats."
    })
public final class Messages implements LabCommand {
  private static final String HEARTBEAT = "MemberHeartbeat";

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "show only this kind: RequestVote, AppendEntries ..")
  private String kind = "";

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "show only the messages that this node has sent or held")
  private String node = "";

  @Mixin private LatestOption latest = new LatestOption();

  /**
   * @param counts by the kind of message
   */
  @ResultKind("messages")
  record Traffic(Map<String, Integer> counts, List<Seen> messages) {}

  /**
   * @param event the {@code order} of the event
   * @param kind such as {@code AppendEntries}
   * @param what {@code sent}, {@code answered}, {@code dropped}, {@code failed}, {@code held} or
   *     {@code released}
   * @param by the reporting process
   * @param to the receiver
   * @param tookMicros if it was answered
   */
  record Seen(
      long event,
      long atMillis,
      String kind,
      String what,
      String by,
      String to,
      @Nullable Long tookMicros,
      String sentence) {}

  @Override
  public void run(CommandContext context) {
    context.cluster();
    Predicate<Event> byNode = NodeFilter.of(context, node);
    Map<String, Integer> counts = new TreeMap<>();
    Predicate<LabEvent> counted =
        e -> {
          Optional<ReportedCall> wanted =
              message(e.event()).filter(m -> isWanted(m) && byNode.test(e.event()));
          wanted.ifPresent(m -> counts.merge(m.kind(), 1, Integer::sum));
          return wanted.isPresent();
        };
    LatestOption.Found found = latest.in(context.events(), counted);
    List<LabEvent> events = found.events();
    List<String> text = new ArrayList<>();
    events.forEach(
        e -> text.add(Style.DIM.of("e" + e.order()) + "  " + EventSentence.of(e.event())));
    if (text.isEmpty()) {
      requireKnownKind();
      text.add(
          found.dropped().isPresent()
              ? "no message matches (older messages were dropped)"
              : "the lab has seen no such message");
    }
    found.dropped().ifPresent(context::note);
    var messages = events.stream().map(Messages::fields).toList();
    context.result(new Traffic(counts, messages), text);
  }

  private boolean isWanted(ReportedCall message) {
    return kind.isBlank()
        ? !message.kind().equals(HEARTBEAT)
        : message.kind().equalsIgnoreCase(kind);
  }

  private void requireKnownKind() {
    if (!kind.isBlank() && RpcKinds.named(kind).isEmpty()) {
      List<String> near = SpellingSuggestion.to(kind, RpcKinds.all());
      throw new UsageException(
          "there is no kind of message named " + Style.sanitize(kind),
          near.isEmpty()
              ? "the kinds are " + String.join(", ", RpcKinds.all())
              : "did you mean " + String.join(", ", near) + "?");
    }
  }

  private static Seen fields(LabEvent event) {
    Event e = event.event();
    ReportedCall message = message(e).orElseThrow();
    String what = e.getKindCase().name().substring("RPC_".length()).toLowerCase(Locale.ROOT);
    Long micros = e.hasRpcAnswered() ? e.getRpcAnswered().getTookMicros() : null;
    return new Seen(
        event.order(),
        e.getAtMillis(),
        message.kind(),
        what,
        e.getNode(),
        message.to(),
        micros,
        EventSentence.of(e));
  }

  /** Empty for other events, and for what a node received: the sender's event shows it already. */
  private static Optional<ReportedCall> message(Event e) {
    return ReportedCall.of(e)
        .filter(call -> !call.kind().isEmpty() && !e.hasRpcReceived() && !e.hasRuleApplied());
  }
}
