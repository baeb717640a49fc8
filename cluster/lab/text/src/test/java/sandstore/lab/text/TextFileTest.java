package sandstore.lab.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TextFileTest {
  private static final String TEXT = "up raft\nput --text „ü“ /straße/😀\n\nstatus\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void aByteOrderMarkSaysTheEncodingAndIsNoText(String charset) {
    byte[] bytes = ("\uFEFF" + TEXT).getBytes(Charset.forName(charset));
    assertThat(TextFile.of("a.lab", bytes).text()).isEqualTo(TEXT);
  }

  @Test
  void utf16IsReadWithoutAMarkToo() {
    assertThat(TextFile.of("a.lab", TEXT.getBytes(UTF_16LE)).text()).isEqualTo(TEXT);
    assertThat(TextFile.of("a.lab", TEXT.getBytes(UTF_16BE)).text()).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void linesEndAsOnAnySystem(String end) {
    TextFile file = TextFile.of("a.lab", TEXT.replace("\n", end).getBytes(UTF_8));
    assertThat(file.text()).isEqualTo(TEXT);
    assertThat(file.lines()).hasSize(4).last().isEqualTo("status");
  }

  @Test
  void filesThatWereJoinedHaveMarksInTheMiddle() {
    String joined = "\uFEFFup\r\n\uFEFFdown\r\n";
    assertThat(TextFile.of("a.lab", joined.getBytes(UTF_8)).text()).isEqualTo("up\ndown\n");
  }

  @Test
  void bytesOfAnotherEncodingAreRefusedWithTheirPlace() {
    byte[] latin = "mkdir /a\r\nmkdir /stra\u00dfe\r\n".getBytes(ISO_8859_1);
    BadTextException e = refused("my notes.lab", latin);
    assertThat(e)
        .hasMessage("my notes.lab:2:12: the byte 0xDF is not UTF-8 (in Windows-1252 it is \u00df)");
    assertThat(e.line()).isEqualTo(2);
    assertThat(e.column()).isEqualTo(12);
    assertThat(e.hint()).endsWith("iconv -f WINDOWS-1252 -t UTF-8 'my notes.lab' > NEW-FILE");
  }

  @Test
  void aReplacementCharacterThatStandsInTheFileIsText() {
    assertThat(TextFile.of("a", "a \uFFFD".getBytes(UTF_8)).text()).isEqualTo("a \uFFFD");
  }

  @Test
  void aBadByteFarBehindIsFoundToo() {
    byte[] bytes = "0123456789\n".repeat(5_000).concat("\u00e9").getBytes(ISO_8859_1);
    assertThat(refused("a", bytes)).hasMessageStartingWith("a:5001:1: the byte 0xE9");
  }

  @ParameterizedTest
  @CsvSource({
    "1f8b0800, is compressed with gzip",
    "504b0304, is a zip archive",
    "425a683931415926, is compressed with bzip2",
    "255044462d312e37, is a PDF",
    "3c21444f43545950452068746d6c3e, is a web page",
    "7570003a, a zero byte",
  })
  void otherFilesAreNamed(String hex, String problem) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    assertThat(refused("a.lab", bytes)).hasMessageContaining(problem);
  }

  @Test
  void aLargeFileIsRefusedBeforeItIsRead(@TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("large.lab"), new byte[5000]);
    assertThat(catchThrowableOfType(BadTextException.class, () -> TextFile.read(file, 4096)))
        .hasMessage("large.lab is larger than 4 KiB, the most that is read");
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return 'a';
          }
        };
    assertThat(
            catchThrowableOfType(BadTextException.class, () -> TextFile.read("-", endless, 4096)))
        .hasMessageContaining("larger than 4 KiB");
    InputStream whole = new ByteArrayInputStream("ls".getBytes(UTF_8));
    assertThat(TextFile.read("-", whole, 2).lines()).containsExactly("ls");
  }

  private static BadTextException refused(String name, byte[] bytes) {
    return catchThrowableOfType(BadTextException.class, () -> TextFile.of(name, bytes));
  }
}
