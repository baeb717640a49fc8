package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.record.Recording;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.work.ScreenPass;
import sandstore.lessons.work.StoredPasses;
import sandstore.lessons.work.UngradableException;

/**
 * A learner's work in one file: {@code submission.txt}, and a folder for each pass.
 *
 * <pre>
 * sandstore submission 1
 * java 25.0.3
 * made 2026-03-01T10:00:00Z
 * hints elections 2
 * </pre>
 *
 * @param hints taken in each lesson, as the learner's lab counted
 */
public record Submission(FileTree tree, String folder, Map<String, Integer> hints) {
  static final String NAME = "submission.txt";
  private static final String TITLE = "sandstore submission 1";
  private static final Pattern MARKS = Pattern.compile("([a-z0-9-]{1,64}/[0-9]{2,3})/marks\\.txt");
  private static final Pattern HINTS = Pattern.compile("hints ([a-z0-9-]{1,64}) ([0-9]{1,4})");

  private static final int MOST_TEXT = 8 << 20;
  private static final int MOST_RECORDING = 256 << 20;
  private static final int MOST_RECORDINGS = 50;

  /**
   * Packs the saved passes of these lessons, without local paths.
   *
   * @param hints taken in a lesson; negative if the lesson is not finished
   * @return the number of screens of each lesson
   */
  public static Map<String, Integer> write(
      OutputStream to,
      PathRedactor paths,
      StoredPasses passes,
      List<String> lessons,
      ToIntFunction<String> hints)
      throws IOException {
    Map<String, Integer> screens = new LinkedHashMap<>();
    lessons.forEach(lesson -> screens.put(lesson, passes.passFile(lesson).size()));
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    List<String> text = new ArrayList<>(List.of(TITLE, "java " + Runtime.version(), "made " + now));
    screens.keySet().stream()
        .filter(lesson -> hints.applyAsInt(lesson) >= 0)
        .forEach(lesson -> text.add("hints " + lesson + " " + hints.applyAsInt(lesson)));
    try (var out = new ZipOutputStream(to)) {
      out.putNextEntry(new ZipEntry(NAME));
      out.write((String.join("\n", text) + "\n").getBytes(UTF_8));
      for (String lesson : screens.keySet()) {
        for (Path pass : passes.passFile(lesson)) {
          pack(out, lesson + "/" + pass.getFileName(), pass, paths);
        }
      }
    }
    return screens;
  }

  private static boolean isOfPass(Path file) {
    return file.endsWith(ScreenPass.MARKS) || file.toString().endsWith(".rec");
  }

  private static void pack(ZipOutputStream out, String place, Path pass, PathRedactor paths)
      throws IOException {
    try (Stream<Path> files = Files.list(pass)) {
      for (Path file : files.filter(Submission::isOfPass).sorted().toList()) {
        out.putNextEntry(new ZipEntry(place + "/" + file.getFileName()));
        out.write(
            file.endsWith(ScreenPass.MARKS)
                ? paths.removeFrom(Files.readString(file)).getBytes(UTF_8)
                : Recording.read(file).without(paths));
      }
    }
  }

  /**
   * Reads {@value #NAME}.
   *
   * @param folder of that file in the tree; empty or with a {@code /} at its end
   * @throws UngradableException if it is no submission
   */
  static Submission in(FileTree tree, String folder) throws IOException, UngradableException {
    List<String> lines = text(tree, folder + NAME);
    if (lines.isEmpty() || !lines.get(0).equals(TITLE)) {
      throw new UngradableException("is a submission of a newer lab");
    }
    return new Submission(tree, folder, hints(lines));
  }

  private static Map<String, Integer> hints(List<String> lines) {
    Map<String, Integer> hints = new TreeMap<>();
    for (String line : lines) {
      Matcher matcher = HINTS.matcher(line);
      if (matcher.matches()) {
        hints.put(matcher.group(1), Integer.parseInt(matcher.group(2)));
      }
    }
    return hints;
  }

  /** The folders of its passes, in order: {@code elections/02}. */
  List<String> places() {
    return tree.names().stream()
        .filter(n -> n.startsWith(folder))
        .map(n -> MARKS.matcher(n.substring(folder.length())))
        .filter(Matcher::matches)
        .map(m -> m.group(1))
        .sorted()
        .toList();
  }

  /**
   * @throws UngradableException if the pass is damaged or too large
   */
  ScreenPass pass(String place) throws IOException, UngradableException {
    List<Recording> recordings = new ArrayList<>();
    try {
      String name = folder + place + "/" + ScreenPass.recording(1);
      while (tree.has(name) && recordings.size() < MOST_RECORDINGS) {
        recordings.add(Recording.read(name, bytes(tree, name, MOST_RECORDING)));
        name = folder + place + "/" + ScreenPass.recording(recordings.size() + 1);
      }
      return ScreenPass.read(text(tree, folder + place + "/" + ScreenPass.MARKS), recordings);
    } catch (UsageException e) {
      throw new UngradableException("has an incomplete recording: " + e.getMessage());
    }
  }

  private static List<String> text(FileTree tree, String name)
      throws IOException, UngradableException {
    return new String(bytes(tree, name, MOST_TEXT), UTF_8).lines().toList();
  }

  private static byte[] bytes(FileTree tree, String name, int most)
      throws IOException, UngradableException {
    try (InputStream in = tree.open(name)) {
      byte[] bytes = in.readNBytes(most + 1); // the limit holds whatever size the archive claims
      if (bytes.length > most) {
        throw new UngradableException("holds a file that is too large: " + name);
      }
      return bytes;
    } catch (ZipException e) {
      throw new UngradableException("is damaged: " + name);
    }
  }
}
