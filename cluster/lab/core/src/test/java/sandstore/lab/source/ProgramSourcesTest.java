// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.consent.NamedProgram;

/** Each program stands in the same untidy folder. */
class ProgramSourcesTest {
  @TempDir Path folder;

  private Path write(String name, String text) throws IOException {
    MoreFiles.createParentDirectories(folder.resolve(name));
    return Files.writeString(folder.resolve(name), text.replace('¶', '\n'));
  }

  @BeforeEach
  void fillFolder() throws IOException {
    for (String name :
        Splitter.on(' ')
            .split(
                "diary.py notes.txt table.csv peers.json docs/a.txt lab/b.py java/old.txt build/raft"
                    + " lib/__init__.py lib/unused.py lib/.env lib/__pycache__/a.py venv/tool.py"
                    + " js/log.mjs helper.js node_modules/x/index.js log.rb debug.log")) {
      write(name, "");
    }
    write("rules.py", "from lib import (  # diary¶ wire as w,¶)");
    write("lib/wire.py", "from .codec import x");
    write("lib/codec.py", "");
    write("Log.java", "import net.*; class Log { Peer peer; }");
    write("Node.java", "class Node {}");
    write("net/Peer.java", "package net; public record Peer() {}");
    write("net/Unused.java", "package net; class Unused {}");
    write("placement.java", "class Main {}");
    write("raft.rb", "require_relative 'log' # see diary.py");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          raft.py   | import json, rules                                     | rules.py lib/__init__.py lib/wire.py lib/codec.py
          raft.py   | '''docs¶import diary¶'''¶lab = "diary" # import rules  |
          raft.py   | print("see diary.py"); open("debug.log", "a")          |
          raft.py   | open('peers.json')¶import venv.tool                    | peers.json
          raft.py   | sys.path.append("lab")¶import b                        | lab/b.py
          raft.py   | x = 1¶# sandstore-include: table.csv, docs ../x /etc   | table.csv docs/a.txt
          Raft.java | class Raft { Log placement; record Node() {} }         | Log.java net/Peer.java
          Raft.java | /* Log */ class Raft { String s = "Node"; } // Log     |
          raft.mjs  | import {a} from './js/log.mjs'; require("./helper")    | js/log.mjs helper.js
          raft.mjs  | import x from 'x' // import './helper.js'              |
          raft.sh   | exec ruby "$(dirname "$0")/raft.rb" <table.csv # docs  | raft.rb log.rb table.csv
          raft.sh   | echo see notes.txt; java Node.java 2>debug.log         | Node.java
          raft.sh   | cat <<END >&2¶notes.txt¶END¶cd lab && python3 b.py     | lab/b.py
          raft.sh   | javac -d build net/*.java && java -cp build Peer       | net/Peer.java net/Unused.java
          raft.sh   | sh -c 'python3 -m diary'                               | diary.py
          """)
  void aProgramHasTheFilesThatItsCodeUses(String main, String text, @Nullable String others)
      throws IOException {
    assertThat(ProgramSources.of(write(main, text)).files())
        .containsExactlyInAnyOrderElementsOf(
            Splitter.on(' ').omitEmptyStrings().split(main + " " + Strings.nullToEmpty(others)));
  }

  @Test
  void twoGoProgramsShareAFolder() throws IOException {
    Path raft =
        write(
            "raft.go",
            "package main¶import \"week/wire\"¶type Node struct{}¶func main() { n.vote(limit) }");
    Path part = write("placement.go", "package main¶type Node int¶func main() { ring(limit) }");
    write("my rules.go", "package main¶func (n *Node) vote(x int) {}");
    write("ring.go", "package main¶func ring(x int) {}");
    write("shared.go", "package main¶const (¶\tlimit = 3¶)");
    write("raft_test.go", "package main");
    write("go.mod", "module week");
    write("wire/wire.go", "package wire");

    assertThat(ProgramSources.of(raft).files())
        .containsExactlyInAnyOrder("raft.go", "my rules.go", "shared.go", "go.mod", "wire/wire.go");
    assertThat(ProgramSources.of(raft).command())
        .endsWith("go run raft.go './my rules.go' shared.go");
    assertThat(ProgramSources.of(part).goHelpers()).containsExactly("ring.go", "shared.go");
  }

  @Test
  void theProgramThatWasSavedLastCounts() throws IOException {
    List<String> names = List.of("raft.py", "raft.sh");
    Path python = write("raft.py", "open('table.csv')");
    Path script = write("raft.sh", "lab -c 'exercise run raft'");
    Files.setLastModifiedTime(script, FileTime.fromMillis(1000));
    assertThat(ProgramSources.newest(folder, names)).contains(python);
    assertThat(ProgramSources.of(python).leftOut())
        .contains("raft.sh", "diary.py", "table.csv")
        .doesNotContain("notes.txt");

    Files.setLastModifiedTime(write("raft.sh", "python3 -O raft.py"), FileTime.fromMillis(1000));
    assertThat(ProgramSources.newest(folder, names)).contains(script);
  }

  @Test
  void consentCoversAnImportInASubfolderAndNoOtherFile() throws IOException {
    Path main = write("raft.py", "import rules # unlike diary");
    String before = NamedProgram.inFile(main).content();
    write("diary.py", "changed");
    assertThat(NamedProgram.inFile(main).content()).isEqualTo(before);
    write("lib/codec.py", "changed");
    assertThat(NamedProgram.inFile(main).content()).isNotEqualTo(before);
  }
}
