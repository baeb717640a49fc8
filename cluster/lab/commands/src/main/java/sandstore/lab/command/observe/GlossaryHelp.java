// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.glossary.Glossary;
import sandstore.lab.glossary.Term;
import sandstore.lab.glossary.TermExample;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;

/** The part of {@code help} that explains words and signs. */
record GlossaryHelp(CommandContext context) {
  void list() {
    List<String> titles = Glossary.TERMS.stream().map(Term::title).toList();
    context.result(
        new ScreenResult.LongText(),
        new Terms(titles),
        List.of(
            String.join(", ", titles),
            "",
            "help WORD explains one, and any sign of a view: help quorum, help ★"));
  }

  /** The glossary. */
  @ResultKind("help")
  record Terms(List<String> words) {}

  /** A term or a sign. */
  @ResultKind("help")
  record Explained(List<String> text, String word) {}

  /** Returns false if the word is neither a term nor a sign. */
  boolean explain(String word) {
    Optional<Term> named = Glossary.named(word);
    List<String> text = new ArrayList<>(named.isPresent() ? List.of() : Glossary.legend(word));
    for (Term term : named.map(List::of).orElseGet(() -> Glossary.withSign(word))) {
      if (!text.isEmpty()) {
        text.add("");
      }
      text.addAll(lines(term));
    }
    if (!text.isEmpty()) {
      context.result(
          new ScreenResult.LongText(),
          new Explained(text.stream().map(Style::strip).toList(), word),
          text);
    }
    return !text.isEmpty();
  }

  List<String> lines(Term term) {
    String example =
        context
            .lab()
            .timeline()
            .map(events -> TermExample.of(term, events).orElse("this cluster shows no example now"))
            .orElse("no cluster is up");
    return List.of(
        Style.STRONG.of(term.title()) + ": " + term.meaning(),
        "  here:    " + example,
        "  try:     " + Style.NODE.of(term.line()),
        "  lesson:  " + Style.NODE.of("lesson start " + term.lesson()),
        "  read:    " + term.source());
  }
}
