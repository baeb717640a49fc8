// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.settings;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import sandstore.wire.text.English;

/**
 * The timers of a cluster's nodes and clients. A setting that was not chosen follows from the
 * election timeout. The same names and values stand in the options of {@code up}, in a home, in a
 * cluster file and in the results of an experiment.
 *
 * @param chosen a time is a number of milliseconds
 */
public record Timing(Map<Timing.Setting, String> chosen) {

  /** Nothing is chosen. */
  public static final Timing DEFAULT = new Timing(Map.of());

  /** An election timeout that does not expire while the user delivers messages by hand. */
  public static final Duration NEVER = Duration.ofHours(4);

  private static final int DEFAULT_ELECTION_MILLIS = 1000;
  private static final int MAX_DEFAULT_HEARTBEAT_MILLIS = 300;
  private static final int MIN_DEFAULT_SUSPICION_MILLIS = 500;
  private static final int MAX_MILLIS = 600_000;
  private static final int MAX_ELECTION_MILLIS = 60_000;
  private static final double DEFAULT_SPREAD = 1.4;
  private static final String NUMBER = "[0-9]{1,9}";

  /** What can be chosen. */
  public enum Setting {
    /** One time, or a range such as {@code 150-300}. */
    ELECTION_TIMEOUT(NUMBER + "(-" + NUMBER + ")?", "a time or a range"),
    HEARTBEAT(NUMBER, "a time"),
    SUSPECT_AFTER(NUMBER, "a time"),
    DEAD_AFTER(NUMBER, "a time"),
    HEDGE_AFTER(NUMBER + "|p95|off", "a time, p95 or off"),
    RETRY(String.join("|", Backoff.words()), English.or(Backoff.words()));

    private final String pattern;
    private final String form;

    Setting(String pattern, String form) {
      this.pattern = pattern;
      this.form = form;
    }

    /** Such as {@code dead-after}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Its name in a file, such as {@code dead-after-millis}. */
    public String key() {
      return this == RETRY ? word() : word() + "-millis";
    }
  }

  /** Throws {@link IllegalArgumentException} if a value has the wrong form. */
  public Timing {
    chosen = Collections.unmodifiableMap(new TreeMap<>(chosen));
    chosen.forEach((setting, value) ->
        require(value.matches(setting.pattern), setting.word() + " must be " + setting.form));
  }

  /**
   * Reads the settings of a file.
   *
   * @param values gives the value of a {@link Setting#key}, or an empty text
   */
  public static Timing read(UnaryOperator<String> values) {
    Map<Setting, String> chosen = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      String value = values.apply(setting.key()).replace(" ", "").replace('\u2013', '-');
      if (!value.isEmpty()) {
        chosen.put(setting, value.toLowerCase(Locale.ROOT));
      }
    }
    return new Timing(chosen);
  }

  /** Passes each chosen value with its {@link Setting#key}. */
  public void write(BiConsumer<String, String> file) {
    chosen.forEach((setting, value) -> file.accept(setting.key(), value));
  }

  /** The same with one more choice. */
  public Timing with(Setting setting, Duration time) {
    return new Timing(Map.of(setting, Long.toString(time.toMillis()))).over(this);
  }

  /** These choices, and those of the other timing for the remaining settings. */
  public Timing over(Timing other) {
    Map<Setting, String> both = new TreeMap<>(other.chosen);
    both.putAll(chosen);
    return new Timing(both);
  }

  /** Whether the setting was chosen. */
  public boolean has(Setting setting) {
    return chosen.containsKey(setting);
  }

  /** The chosen settings as options of {@code up}, each after a blank. */
  public String options() {
    StringBuilder line = new StringBuilder();
    chosen.forEach((setting, value) ->
        line.append(" --" + setting.word() + " " + value + (value.matches("[-0-9]+") ? "ms" : "")));
    return line.toString();
  }

  /** Throws {@link IllegalArgumentException} if a time is out of range, or two do not fit. */
  public void check() {
    requireBetween(Setting.ELECTION_TIMEOUT, electionTimeout(), 40, MAX_ELECTION_MILLIS);
    require(
        longestElectionTimeout().compareTo(electionTimeout()) >= 0,
        "the range of election-timeout must begin with the shorter time");
    requireBetween(Setting.ELECTION_TIMEOUT, longestElectionTimeout(), 40, 2 * MAX_ELECTION_MILLIS);
    requireBetween(Setting.HEARTBEAT, heartbeat(), 10, electionTimeout().toMillis() / 2);
    requireBetween(Setting.SUSPECT_AFTER, suspectAfter(), 100, MAX_MILLIS);
    requireBetween(Setting.DEAD_AFTER, deadAfter(), suspectAfter().toMillis(), 3 * MAX_MILLIS);
    hedgeAfter().ifPresent(delay -> requireBetween(Setting.HEDGE_AFTER, delay, 0, MAX_MILLIS));
  }

  private static void requireBetween(Setting setting, Duration time, long min, long max) {
    require(
        time.toMillis() >= min && time.toMillis() <= max,
        setting.word() + " must be " + min + " to " + max + " ms here, not " + time.toMillis());
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /** The shortest time for which a follower waits for a silent leader. */
  public Duration electionTimeout() {
    String range = chosen.getOrDefault(Setting.ELECTION_TIMEOUT, "");
    int dash = range.indexOf('-');
    return millis(dash < 0 ? range : range.substring(0, dash), DEFAULT_ELECTION_MILLIS);
  }

  /** The longest such time. */
  public Duration longestElectionTimeout() {
    return rangeEnd(Math.round(DEFAULT_SPREAD * electionTimeout().toMillis()));
  }

  /** The longest time for which a candidate waits for votes. */
  public Duration longestVoteTimeout() {
    return rangeEnd(2 * electionTimeout().toMillis());
  }

  private Duration rangeEnd(long otherwise) {
    String range = chosen.getOrDefault(Setting.ELECTION_TIMEOUT, "");
    int dash = range.indexOf('-');
    return millis(dash < 0 ? "" : range.substring(dash + 1), otherwise);
  }

  /** Whether nodes start elections only on command. */
  public boolean manual() {
    return electionTimeout().compareTo(NEVER) >= 0;
  }

  /** The interval between the heartbeats of Raft's leader. */
  public Duration heartbeat() {
    return time(
        Setting.HEARTBEAT,
        Math.min(MAX_DEFAULT_HEARTBEAT_MILLIS, electionTimeout().toMillis() / 4));
  }

  /** How long a node may be silent before its peers suspect it. */
  public Duration suspectAfter() {
    long usual = manual() ? 10 * MAX_DEFAULT_HEARTBEAT_MILLIS : electionTimeout().toMillis();
    return time(Setting.SUSPECT_AFTER, Math.max(MIN_DEFAULT_SUSPICION_MILLIS, usual));
  }

  /** How long a node may be silent before its peers give it up. */
  public Duration deadAfter() {
    return time(Setting.DEAD_AFTER, 3 * suspectAfter().toMillis());
  }

  /** Whether a late read also goes to a second replica. */
  public boolean hedges() {
    return !chosen.getOrDefault(Setting.HEDGE_AFTER, "").equals("off");
  }

  /** When a read is late; empty for the 95th percentile of the recent reads. */
  public Optional<Duration> hedgeAfter() {
    return Optional.ofNullable(chosen.get(Setting.HEDGE_AFTER))
        .filter(value -> value.matches(NUMBER))
        .map(value -> millis(value, 0));
  }

  /** The rule for the pause before a retry. */
  public Backoff retry() {
    return Backoff.valueOf(chosen.getOrDefault(Setting.RETRY, "jitter").toUpperCase(Locale.ROOT));
  }

  private Duration time(Setting setting, long otherwise) {
    return millis(chosen.getOrDefault(setting, ""), otherwise);
  }

  private static Duration millis(String number, long otherwise) {
    return Duration.ofMillis(number.isEmpty() ? otherwise : Long.parseLong(number));
  }
}
