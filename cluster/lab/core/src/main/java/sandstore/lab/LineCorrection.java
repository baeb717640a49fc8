// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.HabitHints.Advice;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.syntax.Word;

/**
 * Finds the line that a refused statement means. A statement can have several mistakes, as {@code
 * sudo crash node 2} has, so each correction is corrected in turn, until {@link DryRun} accepts it.
 */
record LineCorrection(CommandCatalog catalog, DryRun dryRun) {
  /** A longer line is no slip, and patterns could take long on it. */
  private static final int MAX_LINE = 300;

  private static final int MAX_MISTAKES = 4;

  /**
   * The commands that a guess may run. Others that only observe can write a local file, as get
   * does, or never end.
   */
  private static final Set<String> READERS =
      Set.of("cat", "chunks", "df", "du", "help", "log", "ls", "stat", "status", "votes", "why");

  /** Gives the refusal a hint with the corrected line, if there is one. */
  CommandResult addTo(CommandResult refusal, Statement typed) {
    if (typed.source().length() > MAX_LINE) {
      return refusal;
    }
    Statement joined = withJoinedNames(typed);
    List<String> names =
        joined.words().stream().filter(w -> !typed.words().contains(w)).map(Word::text).toList();
    Optional<String> hint = correct(joined, MAX_MISTAKES).map(Advice::text);
    if (hint.isEmpty() && !names.isEmpty()) {
      hint =
          Optional.of(
              dryRun.acceptsWithNodes(joined, names)
                  ? "a node's name has no blank: " + joined.source()
                  : "write %s without a blank%s"
                      .formatted(
                          names.get(0), refusal.hint().isEmpty() ? "" : "; " + refusal.hint()));
    }
    return hint.map(
            text -> new CommandResult(refusal.status(), refusal.message(), Style.sanitize(text)))
        .orElse(refusal);
  }

  /** The line that an unknown command means, if that line changes nothing and writes no file. */
  Optional<String> readingEquivalent(Statement typed) {
    return Optional.of(typed)
        .filter(statement -> statement.source().length() <= MAX_LINE)
        .flatMap(statement -> correct(statement, MAX_MISTAKES))
        .filter(Advice::equivalent)
        .map(Advice::line)
        .filter(line ->
            CommandLineParser.parse(line).stream().allMatch(one -> READERS.contains(one.name())));
  }

  /** Turns {@code node 2} into {@code node2}, except in quotes. */
  private static Statement withJoinedNames(Statement typed) {
    List<Word> words = new ArrayList<>();
    for (Word word : typed.words()) {
      int last = words.size() - 1;
      if (last > 0
          && words.get(last).typed().matches("(?i)(\\w+,)*node")
          && word.typed().matches("[0-9]+(,\\w*)*")) {
        String name = (words.get(last).text() + word.text()).toLowerCase(Locale.ROOT);
        words.set(last, new Word(name, name));
      } else {
        words.add(word);
      }
    }
    return typed.with(words);
  }

  private Optional<Advice> correct(Statement statement, int mistakes) {
    if (mistakes == 0) {
      return Optional.empty();
    }
    return HabitHints.matching(statement.source()).stream()
        .flatMap(advice -> checked(advice, mistakes - 1).stream())
        .findFirst()
        .or(() -> withLikeliestCommand(statement));
  }

  /** The advice if its line works, or else the advice for that line. */
  private Optional<Advice> checked(Advice advice, int mistakes) {
    List<Statement> statements;
    try {
      statements = CommandLineParser.parse(advice.line());
    } catch (UsageException e) {
      return Optional.empty();
    }
    if (statements.size() == 1) {
      Statement only = statements.get(0);
      return isCorrect(only)
          ? Optional.of(advice)
          : correct(only, mistakes).map(next -> next.with(next.line(), advice.equivalent()));
    }
    List<String> lines = new ArrayList<>();
    for (Statement statement : statements) {
      // The earlier statements change the state in which a later one runs.
      if (lines.isEmpty()
          ? isCorrect(statement)
          : isNoHabit(statement) && dryRun.parses(statement)) {
        lines.add(statement.source());
      } else {
        Optional<Advice> corrected = correct(statement, mistakes);
        if (corrected.isEmpty()) {
          return Optional.empty();
        }
        lines.add(corrected.get().line());
      }
    }
    return Optional.of(advice.with(String.join("; ", lines), false));
  }

  private boolean isCorrect(Statement statement) {
    return isNoHabit(statement) && dryRun.accepts(statement);
  }

  private static boolean isNoHabit(Statement statement) {
    return HabitHints.matching(statement.source()).isEmpty();
  }

  /** Replaces an unknown command whose arguments are nodes, but never by one that destroys data. */
  private Optional<Advice> withLikeliestCommand(Statement statement) {
    List<String> nodes = statement.arguments().stream().map(Word::text).toList();
    if (catalog.has(statement.name()) || nodes.isEmpty()) {
      return Optional.empty();
    }
    return catalog.search().suggestions(statement.name(), statement.source()).stream()
        .findFirst()
        .flatMap(catalog::spec)
        .filter(command -> !CommandCatalog.rights(command).destructive())
        .map(command -> withName(statement, command.name()))
        .filter(guess -> dryRun.acceptsWithNodes(guess, nodes))
        .map(guess -> new Advice("did you mean ", guess.source(), "?", false));
  }

  private static Statement withName(Statement statement, String name) {
    List<Word> words = new ArrayList<>(statement.words());
    words.set(0, new Word(name, name));
    return statement.with(words);
  }
}
