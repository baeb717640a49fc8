package sandstore.wire.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
  private static void says(Throwable thrown, String text) {
    assertThat(ErrorText.of(thrown)).isEqualTo(text);
  }

  @Test
  void aFileByItsCause() {
    says(new NoSuchFileException("/nope.txt"), "no such local file: /nope.txt");
    says(new NoSuchFileException("/nodir/x.html"), "there is no local folder /nodir");
    says(new AccessDeniedException("/x"), "not allowed to use /x");
    says(new DirectoryNotEmptyException("/x"), "the folder /x is not empty");
    says(new NotDirectoryException("/x"), "/x is not a folder");
    says(new FileSystemLoopException("/x"), "the links at /x lead in a circle");
    says(new FileSystemException("/x", null, "File name too long"), "/x: file name too long");
    says(new FileSystemException(null, null, "Is a directory"), "is a directory");
    says(new InvalidPathException("a\0b", "Nul character"), "no local file can be called a\0b");
  }

  @Test
  void whatLibrariesLeaveWithoutAMessage() {
    says(new UnresolvedAddressException(), "there is no host of that name");
    says(new UnknownHostException("nowhere"), "there is no host nowhere");
    says(new MalformedInputException(1), "it is not text in UTF-8");
    says(new EOFException(), "it ends too early");
    says(new IllegalStateException(), "Java gave no reason");
    assertThat(ErrorText.of(new OutOfMemoryError())).contains(" MiB ");
  }

  @Test
  void noNameOfAClass() {
    says(new IOException("java.net.SocketException: Connection reset"), "Connection reset");
    says(new IllegalStateException(new IOException("no room")), "no room");
    says(new UncheckedIOException(new NoSuchFileException("/n")), "no such local file: /n");
    says(new ExecutionException(new AccessDeniedException("/x")), "not allowed to use /x");
    assertThat(ErrorText.withoutClassNames("there is no MyError here\nat x"))
        .isEqualTo("there is no MyError here");
  }
}
