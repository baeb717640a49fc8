// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;

/**
 * One student's item with the teacher's decisions about it. Pure.
 *
 * <p>A decision names the answer or the program that the teacher saw. It holds for each later
 * submission with the same one. If the work has changed, and earns less than she gave, she must
 * decide again.
 */
final class DecidedItem {
  private final Assignment.Entry entry;
  private final ItemResult computed;
  private final ItemResult result;
  private final Map<String, Decision> applied = new HashMap<>();

  /** Applies those of a student's lines that are about this item. */
  DecidedItem(
      Assignment.Entry entry,
      ItemResult computed,
      List<DecisionFile.Line> own,
      DecisionFile decisions) {
    this.entry = entry;
    this.computed = computed;
    Map<String, Decision> outdated = new HashMap<>();
    for (DecisionFile.Line line : own) {
      List<String> subject = line.decision().subject();
      Optional<String> part = partNamed(subject.get(1), subject.get(2));
      if (part.isPresent()) {
        decisions.use(line);
        requireWithin(line, part.get());
        boolean current = List.of(Decision.ANY, workOf(part.get())).contains(subject.get(3));
        (current ? applied : outdated).put(part.get(), line.decision());
      }
    }
    ItemGrade alone = ItemGrade.of(entry, computed);
    result =
        computed.withShares(
            computed.shares().stream()
                .map(share -> {
                  Optional<Decision> earlier =
                      Optional.ofNullable(outdated.get(share.name()))
                          .filter(given -> given.points() > 0)
                          .or(() ->
                              Optional.ofNullable(outdated.get(Decision.ALL))
                                  .filter(given -> given.points() > alone.points()));
                  return earlier.isEmpty() || share.outcome() == Outcome.EARNED
                      ? share
                      : share.as(
                          Outcome.UNKNOWN,
                          "%s; the teacher gave %s points for an earlier version"
                              .formatted(share.reason(), earlier.get().value()));
                })
                .toList());
  }

  /** Whether one of a student's lines gives the points of the whole item for this program. */
  static boolean isDecided(Item item, ItemResult.Fingerprint program, List<DecisionFile.Line> own) {
    List<String> whole = Decision.normalized(List.of(item.title(), Decision.ALL));
    List<String> works = List.of(Decision.ANY, Decision.keyOf(List.of(program.hash())));
    return own.stream()
        .map(line -> line.decision().subject())
        .anyMatch(subject -> subject.subList(1, 3).equals(whole) && works.contains(subject.get(3)));
  }

  /** The share with this name, or {@link Decision#ALL}, if the words name this item. */
  private Optional<String> partNamed(String item, String share) {
    return Stream.concat(Stream.of(Decision.ALL), computed.shares().stream().map(Share::name))
        .filter(name ->
            Decision.normalized(List.of(entry.item().title(), name)).equals(List.of(item, share)))
        .findFirst();
  }

  private double pointsOf(String part) {
    return Points.round(
        entry.points() / (part.equals(Decision.ALL) ? 1 : computed.shares().size()));
  }

  private void requireWithin(DecisionFile.Line line, String part) {
    if (line.decision().points() > pointsOf(part)) {
      throw new UsageException(
          "%s: %s points are more than the %s that it has"
              .formatted(line.place(), line.decision().value(), Points.text(pointsOf(part))),
          "change that line");
    }
  }

  /** The key of the answer to a question, or else of all work on the item. */
  private String workOf(String part) {
    Optional<ItemResult.Answer> answer =
        computed.shares().stream()
            .filter(share -> share.name().equals(part))
            .flatMap(share -> Stream.ofNullable(share.answer()))
            .findFirst();
    return Decision.keyOf(
        answer
            .map(given -> List.of(given.said()))
            .orElseGet(() ->
                Stream.concat(
                        computed.fingerprints().stream().map(ItemResult.Fingerprint::hash),
                        computed.shares().stream()
                            .flatMap(share -> Stream.ofNullable(share.answer()))
                            .map(ItemResult.Answer::said))
                    .toList()));
  }

  ItemGrade grade() {
    return ItemGrade.of(entry, result, applied);
  }

  ItemResult result() {
    return result;
  }

  /** One entry for the item, and one for each of its questions. */
  List<ReviewEntry> entries(Roster.Member who) {
    ItemGrade alone = ItemGrade.of(entry, result);
    List<ReviewEntry> entries = new ArrayList<>();
    boolean open =
        alone.shares().stream().anyMatch(share -> share.unknown() > 0 && share.answer() == null);
    ItemGrade ofShares =
        ItemGrade.of(entry, result, Maps.filterKeys(applied, part -> !part.equals(Decision.ALL)));
    entries.add(entry(who, Decision.ALL, "", ofShares.explanation(), ofShares.shown(), open));
    for (ItemGrade.ShareGrade share : alone.shares()) {
      ItemResult.Answer answer = share.answer();
      if (answer != null) {
        boolean waits = share.unknown() > 0 && !open && !applied.containsKey(Decision.ALL);
        String reason = share.reason().replace(Share.TO_READ + answer.said(), answer.said());
        List<String> evidence = List.of(reason.isEmpty() ? answer.said() : reason);
        entries.add(entry(who, share.name(), answer.question(), evidence, share.shown(), waits));
      }
    }
    return entries;
  }

  private ReviewEntry entry(
      Roster.Member who,
      String part,
      String question,
      List<String> evidence,
      String shown,
      boolean open) {
    String title = entry.item().title();
    return new ReviewEntry(
        Decision.Kind.POINTS,
        Optional.ofNullable(applied.get(part))
            .map(Decision::subject)
            .orElse(List.of(who.id(), title, part, workOf(part))),
        part.equals(Decision.ALL) ? title : title + ", " + part,
        question,
        List.of(who.id()),
        who.label(),
        evidence,
        shown,
        pointsOf(part),
        "",
        open);
  }
}
