package sandstore.lessons.grade;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.io.Closer;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.reply.Style;
import sandstore.lessons.work.UngradableException;
import sandstore.wire.error.ErrorText;

/**
 * Finds submissions in the files of a teacher: a learner's zip file, an unpacked or repacked one,
 * and the zip file or folder of a whole class from a learning platform, with a folder for each
 * learner. They can be read until it is closed.
 */
public final class SubmissionFinder implements Closeable {
  private static final int DEEPEST = 3; // levels of zip files in zip files
  private static final long LARGEST_ZIP = 512L << 20; // bytes of a zip file in a zip file
  private static final String MAKES_ONE = "not a submission: submit makes one";

  /** Moodle's folder of a learner: {@code Anna Miller_4711_assignsubmission_file_}. */
  private static final Pattern PLATFORMS_FOLDER = Pattern.compile(".*_assignsubmission_.*");

  /** What platforms, teachers and tools put beside the submissions. */
  private static final Pattern NO_WORK =
      Pattern.compile(
          "(?i)(^|.*/)\\..*|[^/]*\\.(md|csv|tsv|json|xml|ya?ml|html|experiment|decisions)");

  private final Closer open = Closer.create();
  private final List<HandIn> found = new ArrayList<>();
  private final List<Path> searched = new ArrayList<>();

  /** All that the searches have found, in order. */
  public List<HandIn> found() {
    return List.copyOf(found);
  }

  /**
   * Finds all submissions in a zip file or a folder, unless an earlier search has included it.
   *
   * @throws IOException if the file is missing or cannot be read
   */
  public void search(Path given) throws IOException {
    Path path = LocalPaths.withoutDots(given);
    Path real = path.toRealPath();
    if (searched.stream().anyMatch(real::startsWith)) {
      return;
    }
    searched.add(real);
    List<String> place = FileTree.parts(path);
    if (Files.isDirectory(path)) {
      FileTree tree = open.register(FileTree.folder(path));
      search(tree, place, 0);
      tree.linkedFolders().forEach(link -> unreadable(inside(place, link), FileTree.LINKED_FOLDER));
    } else {
      place.set(place.size() - 1, withoutEnding(place.getLast()));
      searchZip(() -> FileTree.zip(path), place, 0);
    }
  }

  private void unreadable(List<String> place, String why) {
    found.add(HandIn.unreadable(place, why));
  }

  private interface ZipOpener {
    FileTree open() throws IOException, UngradableException;
  }

  private void searchZip(ZipOpener zip, List<String> place, int depth) {
    try {
      search(open.register(zip.open()), place, depth);
    } catch (ZipException | EOFException e) {
      unreadable(place, "is not a zip file");
    } catch (FileTree.TooManyFilesException | UngradableException e) {
      unreadable(place, String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      unreadable(place, "cannot be read: " + ErrorText.of(e));
    }
  }

  private void search(FileTree tree, List<String> place, int depth) throws IOException {
    List<String> folders =
        tree.names().stream()
            .filter(n -> ("/" + n).endsWith("/" + Submission.NAME))
            .map(n -> n.substring(0, n.length() - Submission.NAME.length()))
            .toList();
    List<String> rest =
        tree.names().stream().filter(n -> folders.stream().noneMatch(n::startsWith)).toList();
    List<String> zips = rest.stream().filter(SubmissionFinder::isZip).toList();
    boolean alone = folders.size() == 1 && zips.isEmpty();
    for (String folder : folders) {
      List<String> its = alone ? place : inside(place, folder);
      try {
        found.add(HandIn.of(its, Submission.in(tree, folder)));
      } catch (UngradableException e) {
        unreadable(its, e.reason());
      }
    }
    for (String zip : zips) {
      List<String> its = inside(place, withoutEnding(zip));
      if (depth == DEEPEST) {
        unreadable(its, "is inside of more than " + DEEPEST + " zip files");
      } else {
        searchZip(() -> tree.zipInside(zip, LARGEST_ZIP), its, depth + 1);
      }
    }
    if (folders.isEmpty()
        && zips.isEmpty()
        && rest.stream().noneMatch(PLATFORMS_FOLDER.asPredicate())) {
      unreadable(place, "is " + MAKES_ONE);
    } else if (!alone) {
      addOthers(rest, Iterables.concat(folders, zips), place, depth > 0);
    }
  }

  /**
   * The files and folders that have no submission. A file in a learner's folder, beside her
   * submission, is left out.
   *
   * @param nested whether the top of the tree can be one learner's
   */
  private void addOthers(
      List<String> rest, Iterable<String> submissions, List<String> place, boolean nested) {
    Set<String> covered = new HashSet<>();
    for (String name : submissions) {
      for (int end = name.indexOf('/'); end >= 0; end = name.indexOf('/', end + 1)) {
        covered.add(name.substring(0, end + 1));
      }
    }
    Multiset<String> levels = HashMultiset.create();
    submissions.forEach(name -> levels.add(parent(name)));
    Set<String> reported = new HashSet<>();
    for (String name : rest) {
      int end = name.indexOf('/');
      while (end >= 0 && covered.contains(name.substring(0, end + 1))) {
        end = name.indexOf('/', end + 1);
      }
      String entry = end < 0 ? name : name.substring(0, end + 1);
      boolean besideItsSubmission =
          levels.count(parent(entry)) == 1 && (nested || !parent(entry).isEmpty());
      String own = name.substring(parent(entry).length());
      if (!isZip(name)
          && !besideItsSubmission
          && !NO_WORK.matcher(own).matches()
          && reported.add(entry)) {
        String why = "is " + name.substring(name.lastIndexOf('/') + 1) + ", " + MAKES_ONE;
        boolean stray = end < 0 || !PLATFORMS_FOLDER.matcher(entry).matches();
        found.add(new HandIn(inside(place, entry), Optional.empty(), Style.sanitize(why), stray));
      }
    }
  }

  /** The folder in which a file or a folder is. */
  private static String parent(String name) {
    return name.substring(0, name.lastIndexOf('/', name.length() - 2) + 1);
  }

  private static List<String> inside(List<String> place, String name) {
    List<String> inside = new ArrayList<>(place);
    Splitter.on('/').omitEmptyStrings().split(name).forEach(inside::add);
    return inside;
  }

  static boolean isZip(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".zip");
  }

  private static String withoutEnding(String name) {
    return isZip(name) ? name.substring(0, name.length() - ".zip".length()) : name;
  }

  @Override
  public void close() throws IOException {
    open.close();
  }
}
