package sandstore.shell.view.draw;

import com.google.common.primitives.Ints;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The colours of each {@link Ink}. The user chooses a theme with {@code $SANDSTORE_LAB_THEME}, or
 * with {@code T} in a view.
 */
public enum Theme {
  DARK,
  LIGHT,
  /** The colours of Okabe and Ito, which differ for every common kind of colour vision. */
  COLOUR_BLIND,
  /** Medium tones, for a terminal whose background is not known. */
  NEUTRAL,
  /**
   * For terminals with 8 or 16 colours. Yellow and cyan are hard to read on white, and blue on
   * black.
   */
  BASIC,
  MONO;

  /**
   * The look of each ink. A cell has a colour from 0 to 255, perhaps a slash and the background,
   * and its styles. A dash keeps the terminal's own colours. The terms are violet, sand and slate,
   * which no other meaning has.
   */
  private static final String TABLE =
      """
      ink        DARK         LIGHT        COLOUR_BLIND NEUTRAL      BASIC        MONO
      PLAIN      -            -            -            -            -            -
      DIM        245          242          245          244          dim          dim
      ACCENT     75           26           75           32           bold         -
      GOOD       114          28           36           28           2            -
      WARN       221          130          227          166          3            bold
      BAD        203+bold     160+bold     208+bold     196+bold     1+bold       bold
      LEADER     87+bold      30+bold      159+bold     30+bold      bold         bold
      MARK       213+bold     163+bold     218+bold     163+bold     5+bold       bold
      FRAME      240          250          240          244          dim          dim
      TERM_A     109          60           109          103          -            -
      TERM_B     141          92           141          99           -            -
      TERM_C     180          95           137          137          -            -
      STRONG     bold         bold         bold         bold         bold         bold
      FOCUS      75+bold      26+bold      75+bold      32+bold      bold         bold
      TITLE      bold         bold         bold         bold         -            -
      BAR        252/236      236/254      252/236      252/236      reverse      reverse
      BAR_STRONG 231/236+bold 16/254+bold  231/236+bold 231/236+bold reverse+bold reverse+bold
      BAR_WARN   221/236+bold 94/254+bold  227/236+bold 221/236+bold reverse+bold reverse+bold
      BAR_BAD    210/236+bold 124/254+bold 208/236+bold 210/236+bold 7/1+bold     reverse+bold
      CURSOR     16/252       231/238      16/252       reverse      reverse      reverse
      BLOCK_A    16/109+bold  231/60+bold  16/109+bold  16/103+bold  reverse      reverse
      BLOCK_B    16/141+bold  231/92+bold  16/141+bold  16/99+bold   reverse      reverse
      BLOCK_C    16/180+bold  231/95+bold  16/137+bold  16/137+bold  reverse      reverse
      """;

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

  private final Map<Ink, Look> looks = new EnumMap<>(Ink.class);

  public Look look(Ink ink) {
    synchronized (looks) {
      return looks.computeIfAbsent(ink, this::make);
    }
  }

  private Look make(Ink ink) {
    return parse(row(ink.name()).get(row("ink").indexOf(name())));
  }

  private static List<String> row(String name) {
    return TABLE
        .lines()
        .map(line -> List.of(line.split(" +")))
        .filter(cells -> cells.get(0).equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Look parse(String cell) {
    List<String> words = List.of(cell.split("[+/]"));
    List<Integer> colours =
        words.stream().flatMap(word -> Stream.ofNullable(Ints.tryParse(word))).toList();
    return new Look(
        colours.isEmpty() ? -1 : colours.get(0),
        colours.size() < 2 ? -1 : colours.get(1),
        words.contains("bold"),
        words.contains("dim"),
        words.contains("reverse"));
  }

  /** Finds a theme by the name that users type. */
  public static Optional<Theme> named(String name) {
    return Arrays.stream(values()).filter(t -> t.label().equalsIgnoreCase(name)).findFirst();
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static String labels() {
    return Arrays.stream(values()).map(Theme::label).collect(Collectors.joining(", "));
  }

  public Theme next() {
    return values()[(ordinal() + 1) % values().length];
  }
}
