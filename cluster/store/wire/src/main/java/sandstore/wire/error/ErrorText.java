package sandstore.wire.error;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import sandstore.wire.StoreException;

/**
 * Describes an exception in one line. The line never contains the name of a Java class, because the
 * reader may not know Java.
 */
public final class ErrorText {
  /** Starts only at the beginning of a word; otherwise a long word would take quadratic time. */
  private static final Pattern CLASS_NAME =
      Pattern.compile("(?<!\\w)(?:\\w+\\.)+\\w*(?:Exception|Error)\\b(?:: ?)?");

  private static final int MEBIBYTE = 1 << 20;

  private ErrorText() {}

  /** Returns one line without a full stop; never empty. */
  public static String of(Throwable thrown) {
    Throwable cause = thrown.getCause();
    boolean wraps =
        thrown instanceof UncheckedIOException
            || thrown instanceof ExecutionException
            || thrown instanceof CompletionException;
    if (wraps && cause != null) {
      return of(cause);
    }
    if (thrown instanceof StoreException e) {
      return firstLine(e.getMessage(), "the store gave no reason");
    }
    if (thrown instanceof IOException e && FileErrors.isNoSpace(e)) {
      return FileErrors.describe(e);
    }
    if (thrown instanceof FileSystemException e) {
      return ofFile(e);
    }
    if (thrown instanceof InvalidPathException e) {
      return "no local file can be called " + e.getInput();
    }
    if (thrown instanceof UnknownHostException || thrown instanceof UnresolvedAddressException) {
      String host = thrown.getMessage();
      return host == null ? "there is no host of that name" : "there is no host " + host;
    }
    if (thrown instanceof CharacterCodingException) {
      return "it is not text in UTF-8";
    }
    if (thrown instanceof EOFException) {
      return "it ends too early";
    }
    if (thrown instanceof OutOfMemoryError) {
      long heap = Runtime.getRuntime().maxMemory() / MEBIBYTE;
      return "it needs more memory than the " + heap + " MiB that Java may use here";
    }
    if (thrown instanceof StackOverflowError) {
      return "it is nested too deeply";
    }
    if (thrown instanceof FileNotFoundException) {
      return firstLine(thrown.getMessage(), "there is no such file");
    }
    return withoutClassNames(thrown.getMessage());
  }

  /** Returns the first line of a library's message, without the names of exceptions. */
  public static String withoutClassNames(@Nullable String message) {
    String first = firstLine(message, "");
    String words = CLASS_NAME.matcher(first).replaceAll("").strip();
    return words.isEmpty() ? "Java gave no reason" : words;
  }

  private static String ofFile(FileSystemException e) {
    String file = String.valueOf(e.getFile());
    if (e instanceof NoSuchFileException) {
      Path folder = folderOf(file);
      return folder == null || Files.isDirectory(folder)
          ? "no such local file: " + file
          : "there is no local folder " + folder;
    }
    if (e instanceof AccessDeniedException) {
      return "not allowed to use " + file;
    }
    if (e instanceof FileAlreadyExistsException) {
      return file + " exists already";
    }
    if (e instanceof DirectoryNotEmptyException) {
      return "the folder " + file + " is not empty";
    }
    if (e instanceof NotDirectoryException) {
      return file + " is not a folder";
    }
    if (e instanceof FileSystemLoopException) {
      return "the links at " + file + " lead in a circle";
    }
    String reason = withoutClassNames(e.getReason());
    String words = reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1);
    return e.getFile() == null ? words : file + ": " + words;
  }

  private static @Nullable Path folderOf(String file) {
    try {
      return Path.of(file).getParent();
    } catch (InvalidPathException e) {
      return null;
    }
  }

  private static String firstLine(@Nullable String text, String otherwise) {
    return text == null ? otherwise : text.lines().findFirst().orElse(otherwise);
  }
}
