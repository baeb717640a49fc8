// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

/** A folder that a user has got from another person, and in which she runs the lab. */
final class HandedFolder {
  final Path path;

  /** Each program of this folder makes this file, and does nothing else. */
  final Path ran;

  private final List<String> shown = new CopyOnWriteArrayList<>();

  HandedFolder(Path parent) throws IOException {
    path = Files.createDirectories(parent.resolve("handed")).toRealPath();
    ran = path.resolveSibling("ran");
  }

  Path home() {
    return path.resolve("home");
  }

  Path write(String name, String text) throws IOException {
    Path file = path.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }

  /** A shell line that leaves a trace. */
  String shellLine() {
    return "touch " + ran;
  }

  /** Writes a program that leaves a trace, in the language of its extension. */
  void writeProgram(String name) throws IOException {
    String text =
        name.endsWith(".py")
            ? "open('" + ran + "', 'w').close()\n"
            : "#!/bin/sh\n" + shellLine() + "\n";
    assertThat(write(name, text).toFile().setExecutable(true)).isTrue();
  }

  /** Writes an experiment with one trial, which runs this line and ignores its failure. */
  void writeExperiment(String name, String line) throws IOException {
    write(name + ".experiment", "up basic\n? " + line + "\ntrials 1\n  measure t: mkdir /a\n");
  }

  void writeZip(String name, Map<String, String> entries) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(path.resolve(name)))) {
      for (Map.Entry<String, String> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue().getBytes(UTF_8));
      }
    }
  }

  /** Whether a program has run since the last call. */
  boolean takeTrace() throws IOException {
    return Files.deleteIfExists(ran);
  }

  /** Runs a line as a script does, in a new lab with the home of this folder. */
  CommandResult run(String line) {
    return run(line, ConsentDialog.Fixed.UNAVAILABLE);
  }

  CommandResult run(String line, ConsentDialog dialog) {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(path))) {
      CommandResult result = lab.run(line, this::show, dialog);
      shown.add(result.message() + "; " + result.hint());
      return result;
    }
  }

  /** Runs the program {@code lab}, with the home of this folder. */
  LabProcess.Answer launch(String... arguments) throws IOException, InterruptedException {
    Stream<String> all =
        Stream.concat(Stream.of("--home", home().toString()), Stream.of(arguments));
    LabProcess.Answer answer = new EmbeddedProgram(path).run(all.toArray(String[]::new));
    shown.add(answer.out() + answer.err());
    return answer;
  }

  private void show(Reply reply) {
    List<String> lines =
        switch (reply) {
          case Reply.Result result -> result.text();
          case Reply.Note note -> List.of(note.text());
          case Reply.Progress _ -> List.of();
        };
    shown.addAll(lines);
  }

  /** All that the labs have printed. */
  String shown() {
    return String.join("\n", shown);
  }

  /** Whether the labs have printed this text, or have stored it below this folder. */
  boolean holds(String text) throws IOException {
    try (Stream<Path> all = Files.walk(path)) {
      for (Path file : all.toList()) {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            && Files.readString(file, ISO_8859_1).contains(text)) {
          return true;
        }
      }
    }
    return shown().contains(text);
  }

  /** Puts a copy in the place of the home, with its times, as unpacking an archive does. */
  void replaceHomeWithCopy() throws IOException {
    Path original = Files.move(home(), path.resolveSibling("original"));
    try (Stream<Path> all = Files.walk(original)) {
      for (Path file : all.toList()) {
        Files.copy(
            file, home().resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
