package sandstore.shell.view.draw;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The colours of each {@link Ink}. The user chooses a theme with {@code $SANDSTORE_LAB_THEME}, or
 * with {@code T} in a view.
 */
public enum Theme {
  DARK(
      "- -;244 -;- -b;80 -;114 -;221 -;210 -b;87 -b;240 -;81 -b;252 236;231 236b;222 236b;210 236b;16 252;16 226b"),
  LIGHT(
      "- -;242 -;- -b;25 -;28 -;130 -;124 -b;19 -b;250 -;25 -b;236 254;16 254b;130 254b;124 254b;231 238;16 226b"),
  /** The colours of Okabe and Ito, which differ for every common kind of colour vision. */
  COLOUR_BLIND(
      "- -;244 -;- -b;117 -;75 -;214 -;208 -b;227 -b;240 -;117 -b;252 236;231 236b;214 236b;208 236b;16 252;16 226b"),
  /** Medium tones, for a terminal whose background is not known. */
  NEUTRAL(
      "- -;244 -;- -b;32 -;64 -;166 -;196 -b;33 -b;244 -;32 -b;252 236;231 236b;222 236b;210 236b;- -r;16 226b"),
  /**
   * For terminals with 8 or 16 colours. Yellow and cyan are hard to read on white, and blue on
   * black.
   */
  BASIC("- -;- -d;- -b;- -b;2 -;5 -;1 -b;- -b;- -d;- -b;- -r;- -rb;- -rb;7 1b;- -r;0 3"),
  MONO("- -;- -d;- -b;- -;- -;- -b;- -b;- -b;- -d;- -b;- -r;- -rb;- -rb;- -rb;- -r;- -rb");

  /** No term is red, because its entries would look like errors. */
  private static final Map<Theme, int[]> TERMS =
      Map.of(
          DARK,
          new int[] {75, 114, 221, 213, 44, 147},
          LIGHT,
          new int[] {25, 28, 130, 127, 30, 55},
          COLOUR_BLIND,
          new int[] {75, 214, 36, 227, 32, 175},
          NEUTRAL,
          new int[] {32, 64, 166, 133, 99, 30},
          BASIC,
          new int[] {5, 2},
          MONO,
          new int[0]);

  /**
   * Colours and styles.
   *
   * @param foreground one of 256; -1 = the terminal's default
   * @param background likewise
   */
  public record Look(int foreground, int background, boolean bold, boolean dim, boolean reverse) {

    /** The escape sequence for it. */
    String ansi() {
      StringBuilder codes = new StringBuilder("\u001b[0");
      codes.append(bold ? ";1" : "").append(dim ? ";2" : "").append(reverse ? ";7" : "");
      codes.append(foreground < 0 ? "" : ";38;5;" + foreground);
      codes.append(background < 0 ? "" : ";48;5;" + background);
      return codes.append('m').toString();
    }
  }

  /**
   * A look for each ink before those of the terms, with semicolons between them: foreground,
   * background ({@code -} = the terminal's), and b for bold, d for dim, r for reverse.
   */
  private final String base;

  private final Map<Ink, Look> looks = new EnumMap<>(Ink.class);

  Theme(String base) {
    this.base = base;
  }

  public Look look(Ink ink) {
    synchronized (looks) {
      return looks.computeIfAbsent(ink, this::make);
    }
  }

  private Look make(Ink ink) {
    if (ink.compareTo(Ink.TERM_A) < 0) {
      return parse(base.split(";", -1)[ink.ordinal()]);
    }
    int[] terms = TERMS.getOrDefault(this, new int[0]);
    if (terms.length == 0) {
      return new Look(-1, -1, false, false, ink.isBlock());
    }
    int colour = terms[(ink.ordinal() - Ink.TERM_A.ordinal()) % terms.length];
    return ink.isBlock()
        ? new Look(
            this == LIGHT ? 231 : this == BASIC ? 0 : 16, colour, this != BASIC, false, false)
        : new Look(colour, -1, false, false, false);
  }

  private static Look parse(String words) {
    int space = words.indexOf(' ');
    String back = words.substring(space + 1);
    int foreground = number(words.substring(0, space));
    int background = number(back.replaceAll("[bdr]", ""));
    return new Look(
        foreground, background, back.contains("b"), back.contains("d"), back.contains("r"));
  }

  private static int number(String word) {
    return word.equals("-") ? -1 : Integer.parseInt(word);
  }

  /** Finds a theme by the name that users type. */
  public static Optional<Theme> named(String name) {
    return Arrays.stream(values()).filter(t -> t.label().equalsIgnoreCase(name)).findFirst();
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static String labels() {
    return Arrays.stream(values()).map(Theme::label).collect(Collectors.joining(", "));
  }

  public Theme next() {
    return values()[(ordinal() + 1) % values().length];
  }
}
