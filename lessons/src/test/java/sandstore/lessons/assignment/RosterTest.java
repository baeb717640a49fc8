// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lessons.work.Student;

/** Rosters as platforms export them, and as spreadsheets save them. */
class RosterTest {
  @TempDir Path folder;

  private Roster read(String text) throws IOException {
    return Roster.read(Files.writeString(folder.resolve("class.csv"), text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Full Name,Email,SID\nAnna Müller,anna@x.org,17\n\"Ben Ito\",ben@x.org,18\n",
        "\uFEFFDistributed Systems;;\r\n;;\r\nFirst name;Last name;E-Mail address\r\nAnna;Müller;ANNA@x.org\r\n;;\r\nBen;Ito;ben@x.org",
        "Student\tSIS Login ID\n    Points Possible\t\nAnna Müller\tanna@x.org \nBen Ito\tben@x.org\n",
        "sep=;\nname; id\n Anna Müller ; anna@x.org\nBen Ito; ben@x.org\n"
      })
  void eachFormHasTheSameStudents(String text) throws IOException {
    Roster roster = read(text);
    assertThat(roster.members())
        .extracting(Roster.Member::name)
        .containsExactly("Anna Müller", "Ben Ito");
    assertThat(roster.withId(Student.of("Anna@X.org"))).contains(roster.members().getFirst());
  }

  @Test
  void aPlainListKeepsItsFirstLineAlsoIfThatResemblesATitle() throws IOException {
    assertThat(read("ismail\n\n anna \nben@mail\n").members())
        .extracting(Roster.Member::id)
        .containsExactly("ismail", "anna", "ben@mail");
  }

  @Test
  void whatIsUnclearIsRefused() {
    assertThatThrownBy(() -> read("Anna,17\nBen,18\n")).hasMessageContaining("a column such as ID");
    assertThatThrownBy(() -> read("id\nanna\nAnna\n")).hasMessageContaining("anna twice");
    assertThatThrownBy(() -> read("id,name\n1,Anna\n,Ben\n"))
        .hasMessageContaining("row 3 has a name, but no id");
  }

  @Test
  void gradescopeNamesAGroup() throws IOException {
    Roster group =
        read(
            "{\"users\": [{\"email\": \"anna@x.org\"}, {\"email\": \"ben@x.org\", \"sid\": null}]}");
    assertThat(group.members().getFirst().ids())
        .extracting(Student::id)
        .containsOnly("anna@x.org", "anna", "ben@x.org", "ben");
  }
}
