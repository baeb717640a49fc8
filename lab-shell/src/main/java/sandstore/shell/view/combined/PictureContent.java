// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.event.EventMemory;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.HealthHeadlines;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.sequence.Causality;
import sandstore.shell.view.sequence.Sequence;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.ChunkRows;
import sandstore.shell.view.storage.EntryRow;
import sandstore.shell.view.storage.EntryRows;

/** What the first view has to show at one moment. */
record PictureContent(
    Moment moment,
    ViewOptions options,
    Sequence sequence,
    List<EntryRow> entries,
    List<ChunkRow> chunks,
    ClientStory.Scene client,
    CardMarks marks) {
  private static final EventMemory<ClientStory> CLIENT =
      new EventMemory<>(ClientStory::new, ClientStory::add);

  static PictureContent at(Moment moment, ViewOptions options) {
    boolean routine = options.has(ViewOptions.Flag.ROUTINE);
    boolean follows =
        options.card().isEmpty()
            && options.selection() == null
            && options.view().equals(ViewCatalog.FIRST);
    Sequence sequence = follows ? Sequence.endAt(moment, routine) : Sequence.at(moment, routine);
    CardMarks marks =
        new CardMarks(options.card(), selectedFile(moment, sequence, options.selection()));
    List<EntryRow> entries =
        EntryRows.including(
            moment,
            marks
                .ofKind(CardMark.OfEntry.class)
                .map(CardMark.OfEntry::index)
                .collect(Collectors.toSet()));
    return new PictureContent(
        moment,
        options,
        sequence,
        entries,
        marks.separate(ChunkRows.at(moment)),
        CLIENT.read(
            moment,
            story ->
                story.scene(
                    moment.view(),
                    moment.nowNanos(),
                    order -> HealthHeadlines.isLostAt(moment, order))),
        marks);
  }

  static boolean hasS3(Moment moment) {
    return CLIENT.read(moment, story -> story.hasS3);
  }

  private static String selectedFile(
      Moment moment, Sequence sequence, @Nullable Selection selection) {
    if (selection instanceof Selection.OfChunk chunk) {
      return chunk.file();
    }
    if (selection instanceof Selection.OfMessage) {
      return sequence.find(selection).map(row -> row.subject().file()).orElse("");
    }
    return selection instanceof Selection.OfEntry
        ? EntryRows.at(moment).stream()
            .filter(row -> row.has(selection))
            .map(EntryRow::file)
            .findFirst()
            .orElse("")
        : "";
  }

  /** The causes and the effects of the selected message or note; empty if none is selected. */
  Optional<Causality> causality() {
    return sequence
        .find(selection())
        .filter(row -> row.id() instanceof Selection.OfMessage)
        .map(row -> new Causality(sequence.past(), row));
  }

  /**
   * Beside a card, an old outcome would seem to be that of the card. For a verdict, it is the
   * evidence.
   */
  boolean showsClientOutcome() {
    return card().isEmpty() || client.ink() != Ink.DIM || card().kind() == Card.Kind.VERDICT;
  }

  Card card() {
    return options.card();
  }

  OfferedActions actions() {
    return new OfferedActions(moment, options);
  }

  ClusterView view() {
    return moment.view();
  }

  @Nullable Selection selection() {
    return options.selection();
  }

  Optional<ChunkRow> selectedChunk() {
    int position = ChunkRow.find(chunks, selection());
    return position < 0 ? Optional.empty() : Optional.of(chunks.get(position));
  }
}
