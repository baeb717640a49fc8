// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lessons.work.Student;

/** Rosters as platforms export them, and as spreadsheets save them. */
class RosterTest {
  @TempDir Path folder;

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final String GERMAN_WORKSHEET =
      """
      ID,Vollständiger Name,ID-Nummer,Bewertung,Bestwertung,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung)
      Teilnehmer/in71,Anna Müller,017,,"10,00","Freitag, 15. Januar 2027, 23:58",-
      """;

  private RosterFile file(String text, String... idTitles) throws IOException {
    return RosterFile.read(Files.writeString(folder.resolve("class.csv"), text), List.of(idTitles));
  }

  private Roster read(String text) throws IOException {
    return file(text).roster();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Full Name,Email,SID\nAnna Müller,anna@x.org,17\n\"Ben Ito\",ben@x.org,18\n",
        "\uFEFFDistributed Systems;;\r\n;;\r\nFirst name;Last name;E-Mail address\r\nAnna;Müller;ANNA@x.org\r\n;;\r\nBen;Ito;ben@x.org",
        "Student\tSIS Login ID\n    Points Possible\t\nAnna Müller\tanna@x.org \nBen Ito\tben@x.org\n",
        "Anna Müller <anna@x.org>\n\"Ben Ito\" <ben@x.org>\n",
        "Names, E-mails:\n\"Anna Müller\", \"\u202Aanna@x.org\u200B\"\nBen Ito, ben@x.org,\n",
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
    assertThatThrownBy(() -> file("id,name\n1,Anna\n", "id", "Nummer"))
        .hasMessage("class.csv has no column Nummer");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id,name/1,Anna/,Ben                   | line 3 has no id
          Name,Email/Berg, Anna,anna@x.org      | line 2 has cells that do not fit
          Name,Email,Note/Berg, Anna,anna@x.org | line 2 has cells that do not fit
          Name,ID,Note/Berg, Anna,17,           | line 2 has cells that do not fit
          Name,ID/"A/B",1/"Ben,2/Cy,3           | line 4 opens a quote
          Matrikelnummer/17/18                  | line 1 could be a title or an id
          Teilnehmer/anna/ben                   | line 1 could be a title or an id
          anna/sid/ben                          | line 2 could be a title or an id
          anna//Class of 2027/ben               | line 3 is not one id
          ID,Name/17,Anna/1 student,            | line 3 is not one id
          Name,Email                            | has no student
          """)
  void aRowThatCouldInventAStudentIsRefusedWithItsLine(String lines, String problem) {
    assertThatThrownBy(() -> read(lines.replace('/', '\n'))).hasMessageContaining(problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          anna/# class of 2027                           | line 2 (# class of 2027): it is a comment
          Week 1/Emails/anna                             | line 1 (Week 1): it is above the titles
          ID,Role/anna,Student/tom,TA                    | line 3 (tom, TA): it has the role TA
          ID,Name/anna,Anna/ID,Name                      | line 3 (ID, Name): it repeats the titles
          ID,Group/anna,A/,B                             | line 3 (B): it has no id
          ID,Points/anna,3/Total,3                       | line 3 (Total, 3): it is no student
          Student,SIS Login ID/A,anna/"Student, Test",0a | line 3 (Student, Test, 0a): it is Canvas's test student
          """)
  void aRowThatIsNoStudentIsNamed(String lines, String leftOut) throws IOException {
    Roster roster = read(lines.replace('/', '\n'));
    assertThat(roster.members()).extracting(Roster.Member::id).containsExactly("anna");
    assertThat(roster.leftOut()).containsExactly("class.csv, " + leftOut);
  }

  @Test
  void theOptionNamesColumnsInAnyLanguage() throws IOException {
    assertThat(file("Matrikelnummer\n17\n18\n", "matrikelnummer").summary())
        .contains("class.csv: 2 students; ids from Matrikelnummer");
    String list = "Vorname;Nachname;ID-Nummer;E-Mail-Adresse\nAnna;Müller;17;anna@x.org\n";
    assertThat(file(list, "ID-Nummer", "E-Mail-Adresse").summary())
        .contains(
            "class.csv: 1 student; ids from ID-Nummer and E-Mail-Adresse; names from Vorname and Nachname");
    assertThat(file("姓名,学号\n李伟,17\n", "学号").roster().withId(Student.of("17"))).isPresent();
    assertThatThrownBy(() -> read(GERMAN_WORKSHEET)).hasMessageContaining("participant numbers");
    RosterFile sheet = file(GERMAN_WORKSHEET, "ID-Nummer");
    assertThat(sheet.roster().members())
        .containsExactly(Roster.Member.of(List.of("017"), "Anna Müller", "71"));
    assertThat(sheet.summary().orElseThrow()).contains("not used: 1 time");
  }

  @ParameterizedTest
  @CsvSource({
    "wli2, wli2@x.org",
    "wli2@y.org,",
    "cy@x.org, cy",
    "ben,",
    "17, 0017",
    "00017, 0017",
    "170,",
    "08, 08",
    "8,",
    "0a1,",
    "'\u202Acy\u200B', cy"
  })
  void aShortFormCountsOnlyIfOneStudentFits(String typed, @Nullable String found)
      throws IOException {
    Roster roster = read("ID\nwli2@x.org\nben@x.org\nben@y.org\ncy\n0017\n08\n008\na1\n");
    assertThat(roster.withId(Student.of(typed)).map(Roster.Member::id))
        .isEqualTo(Optional.ofNullable(found));
  }

  @Test
  void loginsWithNumbersAreNoParticipantsOfMoodle() throws IOException {
    assertThat(read("ID,Name,Quiz (a),Quiz (b)\nabc12,Anna,,\nxyz34,Ben,,\n").members())
        .extracting(Roster.Member::id)
        .containsExactly("abc12", "xyz34");
  }

  @Test
  void aRecordedIdKeepsItsInvisibleCharacters() {
    assertThat(Student.of("Anna\u200B").id()).isEqualTo("anna\u200B");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Friday, 15 January 2027, 11:58 PM  | 2027-01-15T22:58:00Z
          Friday, 15 January 2027, 12:05 am  | 2027-01-14T23:05:00Z
          Friday, 15 January 2027, 23:58     | 2027-01-15T22:58:00Z
          Monday, 15 January 2027, 23:58     |
          01/02/27 10:00                     |
          -                                  |
          """)
  void moodlesTimeCountsOnlyIfItIsCertain(String cell, @Nullable Instant time) throws IOException {
    Roster roster =
        read(
            "Identifier,Full name,Username,Last modified (submission),Last modified (grade)\n"
                + "Participant 7,Anna,anna,\""
                + cell
                + "\",-");
    assertThat(roster.timeOf(roster.members().getFirst(), BERLIN).map(ZonedDateTime::toInstant))
        .isEqualTo(Optional.ofNullable(time));
  }

  @Test
  void gradescopeGivesTheTimeAlsoWithoutUsers() throws IOException {
    Roster roster = read("{\"created_at\": \"2027-01-15T14:22:32.365935-08:00\", \"users\": []}");
    assertThat(roster.single()).isTrue();
    assertThat(roster.members()).isEmpty();
    assertThat(roster.timeOf(Roster.Member.of(List.of("anna"), ""), BERLIN))
        .contains(ZonedDateTime.of(2027, 1, 15, 23, 22, 32, 365_935_000, BERLIN));
  }

  @Test
  void gradescopeNamesAGroup() throws IOException {
    Roster group =
        read(
            "{\"users\": [{\"email\": \"anna@x.org\"}, {\"email\": \"ben@x.org\", \"sid\": null}]}");
    for (String id : List.of("anna@x.org", "anna", "ben@x.org", "ben")) {
      assertThat(group.withId(Student.of(id))).contains(group.members().getFirst());
    }
  }
}
