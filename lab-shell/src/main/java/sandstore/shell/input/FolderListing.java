package sandstore.shell.input;

import com.google.common.base.Strings;
import java.util.List;

/** Lists folders, to complete paths: in the store, or on this machine. */
public interface FolderListing {
  /** Longer lists are cut. */
  int MOST = 1000;

  /**
   * Names in a folder that begin as typed.
   *
   * @param names folders end with {@code /}. Names that are left out begin with the same characters
   *     as all of these.
   * @param more some names are left out
   */
  record Names(List<String> names, boolean more) {
    static final Names NONE = new Names(List.of(), false);

    public Names {
      names = List.copyOf(names);
    }

    /** The longest common beginning of all names. */
    String common() {
      return names.stream().reduce(Strings::commonPrefix).orElse("");
    }
  }

  /**
   * Lists a folder. The list is empty if the folder cannot be read in time.
   *
   * @param path ends with {@code /}, or is empty for the working folder
   * @param begin the typed part of the name
   */
  Names names(String path, String begin);

  /** What the completions of an empty word begin with. */
  default String start() {
    return "/";
  }
}
