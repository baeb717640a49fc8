package sandstore.wire.error;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * Recognises file errors by their text. Java passes on only the text of the C library, not the
 * error number, and that text is in the language of the process. Nodes run in English. The lab runs
 * in the user's language.
 */
public final class FileErrors {
  private static final Pattern NO_SPACE = Pattern.compile("[Nn]o space left");
  private static final Pattern QUOTA = Pattern.compile("[Qq]uota (exceeded|is used up)");

  /** The hint for a full home. */
  public static final String NO_SPACE_HINT =
      "free some space there, or choose another folder: lab --home DIR";

  private FileErrors() {}

  /** Whether the disk is full, or the quota of the account is used up (ENOSPC, EDQUOT). */
  public static boolean isNoSpace(IOException e) {
    String text = reason(e);
    return isFull(text) || isQuota(text);
  }

  /** Like {@link #isNoSpace}, for a text from {@link #describe}, also from another process. */
  public static boolean mentionsNoSpace(String description) {
    return NO_SPACE.matcher(description).find() || QUOTA.matcher(description).find();
  }

  /** Adds the file name to an error. The system omits it when a write fails. */
  public static IOException at(Path file, IOException e) {
    if (e instanceof FileSystemException) {
      return e;
    }
    FileSystemException named = new FileSystemException(file.toString(), null, reason(e));
    named.initCause(e);
    return named;
  }

  private static boolean isFull(String text) {
    return NO_SPACE.matcher(text).find() || text.contains(Translations.NO_SPACE);
  }

  private static boolean isQuota(String text) {
    return QUOTA.matcher(text).find() || text.contains(Translations.QUOTA);
  }

  /** Returns one line with the reason, and with the file if the error names one. */
  public static String describe(IOException e) {
    String file = e instanceof FileSystemException f && f.getFile() != null ? f.getFile() : "";
    String where = file.isEmpty() ? "" : ": " + file;
    String reason = reason(e);
    if (isFull(reason)) {
      return "no space left on the disk" + where;
    }
    if (isQuota(reason)) {
      return "the disk quota is used up" + where;
    }
    return ErrorText.of(e);
  }

  /** Omits the file name, which can contain any words. */
  private static String reason(IOException e) {
    String text = e instanceof FileSystemException f ? f.getReason() : e.getMessage();
    return text == null ? "" : text;
  }

  /** Both texts in the language of this process. Loaded when the English patterns first fail. */
  private static final class Translations {
    static final String UNKNOWN = "\0"; // no text contains it
    static final String NO_SPACE = fullDevice();
    static final String QUOTA = isEnglish(NO_SPACE) || NO_SPACE.equals(UNKNOWN) ? UNKNOWN : quota();

    private static boolean isEnglish(String text) {
      return FileErrors.NO_SPACE.matcher(text).find();
    }

    /** Linux has a device that is always full. */
    private static String fullDevice() {
      Path device = Path.of("/dev/full");
      if (!Files.exists(device) || Files.isRegularFile(device)) {
        return UNKNOWN;
      }
      try (OutputStream out = Files.newOutputStream(device, StandardOpenOption.WRITE)) {
        out.write(0);
        return UNKNOWN;
      } catch (IOException e) {
        return reason(e);
      }
    }

    /** No device has a quota; the C library's catalogue of messages has the text. */
    private static String quota() {
      try {
        Process gettext =
            new ProcessBuilder("gettext", "libc", "Disk quota exceeded")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        gettext.getOutputStream().close();
        byte[] text = gettext.getInputStream().readAllBytes();
        String found = new String(text, Charset.forName(System.getProperty("sun.jnu.encoding")));
        return found.isBlank() ? UNKNOWN : found.strip();
      } catch (IOException notInstalled) {
        return UNKNOWN;
      }
    }
  }
}
