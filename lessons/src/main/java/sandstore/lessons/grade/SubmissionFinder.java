package sandstore.lessons.grade;

import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.reply.Style;
import sandstore.lessons.work.UngradableException;

/**
 * Finds submissions in the files of a teacher: a learner's zip file, an unpacked or repacked one,
 * and the zip file or folder of a whole class from a learning platform, with a folder for each
 * learner.
 *
 * @param results gets the result of each submission by its place. A place is a path through folders
 *     and zip files, without file extensions.
 */
record SubmissionFinder(Grader grader, Map<List<String>, GradedSubmission> results) {
  private static final int DEEPEST = 3; // levels of zip files in zip files
  private static final long LARGEST_ZIP = 512L << 20; // bytes of a zip file in a zip file

  /** Moodle's folder of a learner: {@code Anna Miller_4711_assignsubmission_file_}. */
  private static final Pattern PLATFORMS_FOLDER = Pattern.compile(".*_assignsubmission_.*");

  /** Grades a submission while its files are open. */
  interface Grader {
    GradedSubmission grade(Submission submission) throws IOException;
  }

  /**
   * @param why continues a sentence that begins with "it": "is not a zip file"
   */
  private void unreadable(List<String> place, String why) {
    String remark = "not graded: it " + Style.sanitize(why);
    add(place, new GradedSubmission("", List.of(), Map.of(), List.of(remark)));
  }

  /** Two different submissions can have one place, as {@code anna.zip} and {@code anna.ZIP} do. */
  private void add(List<String> place, GradedSubmission submission) {
    List<String> free = place;
    for (int n = 2; !results.getOrDefault(free, submission).equals(submission); n++) {
      free = new ArrayList<>(place);
      free.set(free.size() - 1, place.get(place.size() - 1) + " (" + n + ")");
    }
    results.put(free, submission);
  }

  /**
   * Finds all submissions in a zip file or a folder.
   *
   * @throws IOException if the file is missing or cannot be read
   */
  void search(Path given) throws IOException {
    Path path = LocalPaths.withoutDots(given);
    List<String> place = FileTree.parts(path);
    if (Files.isDirectory(path)) {
      try (FileTree tree = FileTree.folder(path)) {
        search(tree, place, 0);
        tree.linkedFolders()
            .forEach(link -> unreadable(inside(place, link), FileTree.LINKED_FOLDER));
      }
    } else {
      place.set(place.size() - 1, withoutEnding(place.get(place.size() - 1)));
      zip(path, place, 0);
    }
  }

  private void zip(Path file, List<String> place, int depth) throws IOException {
    try (FileTree tree = FileTree.zip(file)) {
      search(tree, place, depth);
    } catch (ZipException e) {
      unreadable(place, "is not a zip file");
    } catch (FileTree.TooManyFilesException e) {
      unreadable(place, String.valueOf(e.getMessage()));
    }
  }

  private void search(FileTree tree, List<String> place, int depth) throws IOException {
    List<String> folders =
        tree.names().stream()
            .filter(n -> ("/" + n).endsWith("/" + Submission.NAME))
            .map(n -> n.substring(0, n.length() - Submission.NAME.length()))
            .toList();
    List<String> zips =
        tree.names().stream()
            .filter(n -> isZip(n) && folders.stream().noneMatch(n::startsWith))
            .toList();
    boolean alone = folders.size() == 1 && zips.isEmpty();
    for (String folder : folders) {
      List<String> its = alone ? place : inside(place, folder);
      try {
        add(its, grader.grade(Submission.in(tree, folder)));
      } catch (UngradableException e) {
        unreadable(its, e.reason());
      }
    }
    for (String zip : zips) {
      zipInside(tree, zip, inside(place, withoutEnding(zip)), depth + 1);
    }
    others(tree, folders, zips).forEach((f, name) -> unreadable(inside(place, f), name));
    if (folders.isEmpty() && zips.isEmpty()) {
      unreadable(place, "is not a submission: lesson submit makes one");
    }
  }

  private void zipInside(FileTree tree, String name, List<String> place, int depth)
      throws IOException {
    if (depth > DEEPEST) {
      unreadable(place, "is inside of more than " + DEEPEST + " zip files");
      return;
    }
    Path copy = Files.createTempFile("sandstore-submission", ".zip");
    try (InputStream in = tree.open(name)) {
      InputStream bounded = ByteStreams.limit(in, LARGEST_ZIP + 1);
      if (Files.copy(bounded, copy, StandardCopyOption.REPLACE_EXISTING) > LARGEST_ZIP) {
        unreadable(place, "is too large");
      } else {
        zip(copy, place, depth);
      }
    } catch (ZipException e) {
      unreadable(place, "is damaged");
    } finally {
      Files.delete(copy);
    }
  }

  /** Folders of learners with other files, and a message for each. */
  private static SortedMap<String, String> others(
      FileTree tree, List<String> folders, List<String> zips) {
    SortedMap<String, String> others = new TreeMap<>();
    for (String name : tree.names()) {
      String folder = name.substring(0, name.lastIndexOf('/') + 1);
      boolean judged =
          folders.stream().anyMatch(f -> f.startsWith(folder) || folder.startsWith(f))
              || zips.stream().anyMatch(z -> z.startsWith(folder));
      if (!judged && PLATFORMS_FOLDER.matcher(folder).matches()) {
        String file = name.substring(folder.length());
        others.putIfAbsent(folder, "is " + file + ", not a submission: lesson submit makes one");
      }
    }
    return others;
  }

  private static List<String> inside(List<String> place, String name) {
    List<String> inside = new ArrayList<>(place);
    Arrays.stream(name.split("/")).filter(part -> !part.isEmpty()).forEach(inside::add);
    return inside;
  }

  private static boolean isZip(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".zip");
  }

  private static String withoutEnding(String name) {
    return isZip(name) ? name.substring(0, name.length() - ".zip".length()) : name;
  }
}
