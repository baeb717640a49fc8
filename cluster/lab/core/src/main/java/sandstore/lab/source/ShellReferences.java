// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.source;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files in the commands of one shell script. What it prints or writes is no part of it. */
final class ShellReferences {
  private static final Pattern SHELL_WORD =
      Pattern.compile(
          "(?s)[;|&\\n()`]|>+&?\\s*[^\\s;|]*|(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|[^\\s;|&()`<>])++");

  /** As in {@code $(dirname "$0")/raft.rb}, {@code $PWD/lib} or {@code ${0%/*}/raft.rb}. */
  private static final Pattern SHELL_FOLDER =
      Pattern.compile("(?:\\$\\([^\\n]*?\\)|`[^`\\n]*`|\\$\\{[^}\\n]*}|\\$\\w+)(\"?)/");

  private final FileReferences script;
  private final List<String> found = new ArrayList<>();
  private final Set<String> written = new HashSet<>();
  private String directory = "";

  ShellReferences(FileReferences script) {
    this.script = script;
  }

  Stream<String> files(String code) {
    read(SHELL_FOLDER.matcher(code).replaceAll("$1./"));
    return found.stream().filter(file -> !written.contains(file));
  }

  private void read(String code) {
    List<String> command = new ArrayList<>();
    for (MatchResult match : SHELL_WORD.matcher(code).results().toList()) {
      String word = CharMatcher.anyOf("\"'").removeFrom(match.group());
      String before = command.isEmpty() ? "" : command.getLast();
      if (";|&\n()`".contains(match.group())) {
        command.clear();
        continue;
      }
      if (word.startsWith(">")
          || (before.equals("-o") && !command.contains("["))
          || (before.equals("-d") && command.contains("javac"))) {
        at(CharMatcher.anyOf(">& \t").trimLeadingFrom(word), true).forEach(written::add);
      } else if (before.equals("cd")) {
        directory = word + "/";
      } else if (before.equals("-c") && word.contains(" ")) {
        read(word);
      } else if (!command.contains("echo") && !command.contains("printf")) {
        argument(word, before, command).forEach(found::add);
      }
      command.add(word);
    }
  }

  /** A bare word, such as {@code java} or {@code build}, names a folder only as a value. */
  private Stream<String> argument(String word, String before, List<String> command) {
    if (before.equals("-m")) {
      return FileReferences.beginnings(word)
          .flatMap(name -> Stream.of(name, name + ".py"))
          .flatMap(path -> at(path, true));
    }
    if (command.contains("go") && List.of(".", "./", "./...").contains(word)) {
      return script
          .near(directory + "*.go", script.folder()::file)
          .filter(file -> !file.endsWith("_test.go"));
    }
    boolean isValue =
        word.contains("=") || List.of("-cp", "-classpath", "-C", "-I").contains(before);
    return Splitter.on(CharMatcher.anyOf("=:"))
        .splitToStream(word)
        .flatMap(path -> at(path, isValue || path.contains("/")));
  }

  private Stream<String> at(String path, boolean withFolders) {
    SourceFolder folder = script.folder();
    return CharMatcher.anyOf("*./").matchesAllOf(path)
        ? Stream.empty()
        : Stream.of(directory + path, path)
            .flatMap(one -> script.near(one, withFolders ? folder::filesAt : folder::file));
  }
}
