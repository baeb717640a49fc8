package sandstore.lab;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lab.syntax.UsageException;

/**
 * All commands by name. {@link ServiceLoader} finds them: a command is a class with
 * {@code @AutoService(LabCommand.class)} and picocli's {@code @Command}.
 */
public final class CommandCatalog {
  @Rights
  private static final class Undeclared {}

  /** Words from other tools and from papers, and the command to suggest for each. */
  private static final Map<String, String> SYNONYMS =
      Map.ofEntries(
          Map.entry("campaign", "elect"),
          Map.entry("candidate", "elect"),
          Map.entry("cls", "clear"),
          Map.entry("connect", "heal"),
          Map.entry("copy", "cp"),
          Map.entry("crash", "kill"),
          Map.entry("del", "rm"),
          Map.entry("delete", "rm"),
          Map.entry("dir", "ls"),
          Map.entry("disconnect", "cut"),
          Map.entry("download", "get"),
          Map.entry("reconnect", "heal"),
          Map.entry("rename", "mv"),
          Map.entry("undelete", "restore"),
          Map.entry("upload", "put"));

  private final SortedMap<String, Supplier<? extends LabCommand>> byName = new TreeMap<>();
  private final SortedMap<String, Supplier<? extends LabCommand>> byAlias = new TreeMap<>();

  private CommandCatalog() {}

  /**
   * Loads every command on the class path.
   *
   * @throws IllegalStateException if a command has no name, or two have the same
   */
  public static CommandCatalog load() {
    CommandCatalog catalog = new CommandCatalog();
    ServiceLoader.load(LabCommand.class, LabCommand.class.getClassLoader()).stream()
        .forEach(provider -> catalog.add(provider.type(), provider));
    return catalog;
  }

  private void add(Class<?> type, Supplier<? extends LabCommand> supplier) {
    Command command = type.getAnnotation(Command.class);
    if (command == null) {
      throw new IllegalStateException(type + " has no @Command");
    }
    Object other = byName.put(command.name(), supplier);
    for (String alias : command.aliases()) {
      other = other == null ? byAlias.put(alias, supplier) : other;
    }
    if (other != null) {
      throw new IllegalStateException("two commands are named " + command.name());
    }
  }

  /** Whether the command changes nothing, except local files that the user names for output. */
  static boolean isReadOnly(CommandSpec command) {
    return rights(command).effect() == Rights.Effect.OBSERVES;
  }

  /** The rights that a command declares; the defaults of {@link Rights} if it declares none. */
  public static Rights rights(CommandSpec command) {
    Rights declared = command.userObject().getClass().getAnnotation(Rights.class);
    return declared != null ? declared : Undeclared.class.getAnnotation(Rights.class);
  }

  /** Names without aliases, sorted. */
  public List<String> names() {
    return List.copyOf(byName.keySet());
  }

  /**
   * A parser with a new instance of the command ({@link CommandLine#getCommand}), by name or alias.
   */
  public Optional<CommandLine> find(String name) {
    Supplier<? extends LabCommand> supplier = byName.getOrDefault(name, byAlias.get(name));
    return Optional.ofNullable(supplier).map(s -> parser(s.get()));
  }

  /** Whether a command has this name or alias. */
  boolean has(String name) {
    return byName.containsKey(name) || byAlias.containsKey(name);
  }

  /** The signature of a command, by name or alias, for help and completion. */
  public Optional<CommandSpec> spec(String name) {
    return find(name).map(CommandLine::getCommandSpec);
  }

  /**
   * The error for an unknown name. Its hint suggests up to three of the known names, best first.
   */
  public static UsageException noSuchCommand(String typed, List<String> names) {

    String synonym = SYNONYMS.get(typed.toLowerCase(Locale.ROOT));
    List<String> near = synonym != null ? List.of(synonym) : SpellingSuggestion.to(typed, names);
    String hint = near.isEmpty() ? "help all lists the commands" : UsageMessage.didYouMean(near);
    return new UsageException("there is no command " + Style.sanitize(typed), hint);
  }

  private static CommandLine parser(LabCommand command) {
    return new CommandLine(command)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExpandAtFiles(false)
        .setUnmatchedOptionsArePositionalParams(command.allowsDashArguments());
  }
}
