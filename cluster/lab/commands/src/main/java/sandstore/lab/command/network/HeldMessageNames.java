package sandstore.lab.command.network;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TypographicCharacters;
import sandstore.lab.view.HeldMessagesView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.wire.Link;
import sandstore.wire.rpc.RpcKinds;
import sandstore.wire.text.English;

/**
 * Selects held messages by id, {@code first}, {@code all}, {@code reply}, {@code request}, kind or
 * link, and describes them.
 */
public final class HeldMessageNames {
  static final String LABEL = "HELD";
  private static final String USAGE = "like this: deliver AppendEntries node1 -> node2";

  /**
   * @param messages those that were delivered, dropped or added
   * @param waiting messages that are still held
   */
  @ResultKind({"deliver", "drop", "dup", "step"})
  record Moved(List<HeldMessageFields> messages, int waiting) {}

  private HeldMessageNames() {}

  /**
   * The messages in the order in which they were named, each once; those of a link the oldest
   * first.
   *
   * @throws UsageException if no message is held, or none of these
   */
  static List<Held> select(CommandContext context, List<String> typed) {
    List<String> words =
        TypographicCharacters.arrows(typed).stream()
            .filter(word -> typed.size() == 1 || !word.matches("the|held|to"))
            .toList();
    HeldMessagesView view = context.view().heldMessages();
    if (view.held().isEmpty()) {
      throw new UsageException(
          "no message is held",
          view.rules().isEmpty() && context.view().clock().isStopped()
              ? "clock next lets time pass until a message is sent"
              : view.rules().isEmpty()
                  ? "to see each step, type clock stop, and then clock step; help hold shows how to hold one kind of message"
                  : "no such message was sent yet; held shows which messages the lab will hold");
    }
    if (Links.hasArrow(words)) {
      return onLinks(context, view.held(), words);
    }
    Set<Held> selected = new LinkedHashSet<>();
    if (words.size() == 2 && words.get(0).matches("reply|request")) {
      selected.addAll(byWord(view, words.get(0)));
      selected.retainAll(byWord(view, words.get(1)));
      if (selected.isEmpty()) {
        throw new UsageException("no such " + words.get(0) + " is held", "held shows all messages");
      }
      return List.copyOf(selected);
    }
    for (String word : String.join(",", words).split(",+")) {
      selected.addAll(byWord(view, word));
    }
    return List.copyOf(selected);
  }

  /** {@code [KIND] A -> B}. A reply goes from the callee to the caller. */
  private static List<Held> onLinks(CommandContext context, List<Held> all, List<String> words) {
    Optional<String> kind = RpcKinds.named(words.get(0));
    Links links = Links.parse(context, kind.isEmpty() ? words : words.subList(1, words.size()));
    Quantities.requireEnd(links.rest(), USAGE);
    List<Held> selected =
        all.stream()
            .filter(h -> links.links().contains(new Link(h.from(), h.to())))
            .filter(h -> kind.isEmpty() || kind.get().equals(h.message().getKind()))
            .toList();
    if (selected.isEmpty()) {
      throw new UsageException(
          "no message is held on " + Style.sanitize(String.join(" ", words)),
          "held shows all messages and their links");
    }
    return selected;
  }

  private static List<Held> byWord(HeldMessagesView view, String word) {
    List<Held> all = view.held();
    Optional<String> kind = RpcKinds.named(word);
    List<Held> selected =
        switch (word) {
          case "first" -> all.subList(0, 1);
          case "all" -> all;
          case "reply", "replies" -> all.stream().filter(h -> h.message().getReply()).toList();
          case "request", "requests" -> all.stream().filter(h -> !h.message().getReply()).toList();
          default ->
              kind.isEmpty()
                  ? view.held(word).stream().toList()
                  : all.stream().filter(h -> h.message().getKind().equals(kind.get())).toList();
        };
    if (selected.isEmpty()) {
      String ids = all.stream().map(Held::id).collect(Collectors.joining(", "));
      throw new UsageException(
          "no held message is named " + Style.sanitize(word),
          "use an id (" + ids + "), the word first for the oldest, or the word all");
    }
    return selected;
  }

  public static String line(Held held) {
    return Style.NODE.of(held.id()) + "  " + HeldMessageSentences.message(held.message());
  }

  /**
   * Replies with the messages that a command has changed, and how many are still held.
   *
   * @param change {@code delivered}
   */
  static void reply(CommandContext context, String verb, String change, List<Held> changed) {
    List<String> text = new ArrayList<>();
    changed.forEach(h -> text.add(change + " " + line(h)));
    reply(context, verb, changed.stream().map(HeldMessageFields::of).toList(), text);
  }

  /** The same for messages that the caller has described. */
  static void reply(
      CommandContext context, String verb, List<HeldMessageFields> messages, List<String> lines) {
    List<String> text = new ArrayList<>(lines);
    if (messages.isEmpty()) {
      text.add("no message was left to " + verb);
    }
    int left = context.view().heldMessages().held().size();
    if (left > 0) {
      text.add(Style.DIM.of(English.count(left, "message is", "messages are") + " held"));
    }

    context.result(verb, new Moved(messages, left), text);
  }
}
