package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPiece;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lessons.Learner;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.LearnersText;
import sandstore.lessons.script.Lesson;

/** A learner at the prompt, in a lesson that needs no cluster. */
@Tag("slow")
class LessonSessionTest {
  private static final String LESSON =
      """
      ---
      format: 1
      id: sums
      title: Sums
      topology: none
      concepts: [sum]
      sources: [Euclid, book 7]
      ---
      # Sums

      ## One

      First.

      ```ask id=one
      What is one and one?
      a) Two
      b) Three
      right a: true
      right b: false
      because: So it is.
      ```

      Between.

      ## Two

      ```predict id=later
      Will there be a leader?
      a) Yes
      b) No
      when: leader != ''
      right a: true
      right b: false
      because: Someone has to.
      ```

      ```try id=deed
      Do something.
      type led: kill leader
      check led: leader != ''
      ```

      ```hint for=deed
      1. Think.
      2. kill leader
      ```

      Last.

      <details>

      ```solution for=deed
      kill leader
      ```
      </details>
      """;

  @TempDir Path home;
  private Lab lab;
  private Learner learner;

  @BeforeEach
  void open() throws IOException {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
    learner = new Learner(lab);
    Files.writeString(home.resolve("sums.md"), LESSON);
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private String types(String line) {
    return learner.types(line);
  }

  @Test
  void oneGoesOnOnceOneHasAnswered() {
    assertThat(types("next")).isEqualTo("no lesson is being played");
    assertThat(types("lesson start sums.md")).contains("── One", "First.", "a  Two");
    assertThat(lab.position()).isEqualTo("sums 1/8 ?");
    assertThat(types("next")).isEqualTo("answer first, or skip");
    assertThat(types("c")).isEqualTo("there is no choice c");
    assertThat(types("answer c")).isEqualTo("there is no choice c");
    assertThat(types("cc")).isEqualTo("there is no command cc");
    assertThat(types("B."))
        .contains("You said b) Three", "It was a) Two", "So it is.", "Between.", "next: Two");
    assertThat(types("a")).isEqualTo("there is no question here");
    assertThat(lab.position()).isEqualTo("sums 3/8");
    assertThat(types("next")).contains("── Two", "Will there be a leader?");
    assertThat(home.resolve("lessons.txt"))
        .content()
        .contains("predicted sums/one b a", "at sums 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a.", "A)", "(a)", "answer a.", "answer A"})
  void anAnswerIsUnderstoodAsItIsCopied(String typed) {
    types("lesson start sums.md");

    assertThat(types(typed)).contains("Right. You said a) Two");
  }

  @Test
  void valuesOfTheRunAreReadAgainAsTheyWere() throws IOException {
    String values =
        LESSON
            .replace("format: 1", "format: 2")
            .replace("First.", "{leader} leads {nodes.size()} nodes in term {term}.")
            .replace("So it is.", "So says {leader}.");
    Files.writeString(home.resolve("sums.md"), values);

    assertThat(types("lesson start sums.md")).contains("The leader leads some nodes in the term.");
    assertThat(types("a; next")).contains("So says the leader.");
    types("quit");
    assertThat(home.resolve("lessons.txt")).content().contains("value sums/1.0{nodes.size()}\n");
    Files.writeString(
        home.resolve("lessons.txt"),
        "at sums 2\nvalue sums/1.0{leader} node4\nvalue sums/1.0{term} 7\n");
    types("lesson start sums.md");
    assertThat(types("back")).contains("node4 leads some nodes in term 7.");
  }

  @Test
  void inFormat1ABraceIsText() throws IOException {
    Files.writeString(home.resolve("sums.md"), LESSON.replace("First.", "First {leader}, a {."));

    assertThat(types("lesson start sums.md")).contains("First {leader}, a {.");
    assertThat(types("lesson lint sums.md")).isEqualTo("no mistakes");
  }

  /** A view, the prompt and the web page read the lesson while a command changes its screen. */
  @Test
  @LongForm
  void anotherThreadReadsOneScreenAtATime() {
    AtomicBoolean playing = new AtomicBoolean(true);
    CompletableFuture<Void> reader =
        CompletableFuture.runAsync(
            () -> {
              while (playing.get()) {
                Card card = lab.card();
                if (card.asks()) {
                  assertThat(card.choices()).hasSize(2);
                }
                if (!card.actions().isEmpty() || !card.onward().isEmpty()) {
                  assertThat(card.position() + ": " + card.title())
                      .matches(
                          "sums [1-3]/8( \\?)?: One|sums [4-7]/8( \\?)?: Two|sums done: Done: Sums");
                }
              }
            },
            task -> new Thread(task, "reader").start());
    try {
      types("lesson start sums.md");
      for (int i = 0; i < TestSize.of(25, 100) && !reader.isDone(); i++) {
        assertThat(types("a; next; a; skip")).contains("Last.");
        types("lesson reset");
      }
    } finally {
      playing.set(false);
    }
    reader.join();
  }

  @Test
  void aFaultWaitsForTheAnswer() {
    types("lesson start sums.md; a; next");

    assertThat(types("kill node1")).startsWith("answer first, or skip");
    assertThat(types("repeat 2 kill node1")).startsWith("answer first, or skip");
    assertThat(types("lesson")).contains("first-hour");
    assertThat(types("skip")).contains("your turn", "Do something.");
    assertThat(types("kill node1")).isEqualTo("no cluster is up");
  }

  @Test
  void helpComesInStepsAndWhatIsMissingIsSaid() {
    types("lesson start sums.md; a; next; a");

    assertThat(types("next")).isEqualTo("this task is not done yet; these checks are open: led");
    assertThat(types("hint")).contains("hint 1 of 2", "Think.");
    assertThat(types("hint")).contains("hint 2 of 2", "kill leader");
    assertThat(types("hint")).contains("hint 2 of 2");
    assertThat(types("lesson check")).endsWith("\n" + "not yet: led");
    assertThat(types("task")).contains("Do something.", "· led");
    assertThat(types("back")).contains("── One", "First.");
    assertThat(types("back")).isEqualTo("this is the first screen");
    assertThat(types("next")).contains("Do something.");
    assertThat(types("skip")).contains("You skipped the task", "Last.", "── done Sums", "sum");
    assertThat(types("next")).isEqualTo("this lesson is over");
    assertThat(home.resolve("lessons.txt")).content().contains("done sums", "hints 2");
  }

  @Test
  void noHintRepeatsAStepThatIsDone() throws IOException {
    Files.writeString(
        home.resolve("sums.md"),
        LESSON.replace("check led: leader != ''", "check led: true\ncheck never-met: false"));
    types("lesson start sums.md; a; next; a");

    assertThat(types("hint; hint; hint")).contains("Think.").doesNotContain("kill leader");
  }

  @Test
  void aDeadEndLeadsToAReset() throws IOException {
    String stuck =
        LESSON.replace(
            "check led: leader != ''", "check led: leader != ''\nstuck nothing-runs: true");
    Files.writeString(home.resolve("sums.md"), stuck);
    assertThat(types("lesson lint sums.md")).contains("stuck needs format: 2");
    Files.writeString(home.resolve("sums.md"), stuck.replace("format: 1", "format: 2"));
    String advice = "In this run, nothing runs.";

    assertThat(types("lesson start sums.md; a; next; a")).contains(advice, "retry");
    assertThat(types("hint")).contains(advice).doesNotContain("Think.");
    assertThat(types("task")).contains(advice);
    assertThat(lab.card().suggestion()).isEqualTo("retry");
  }

  @Test
  void oneResumesWhereOneWas() {
    types("lesson start sums.md; a; next");
    assertThat(types("quit")).contains("your place is kept");
    assertThat(lab.position()).isEmpty();

    assertThat(types("lesson start sums.md")).contains("── Two").doesNotContain("First.");
    assertThat(types("lesson start sums.md --again")).contains("── One");
  }

  @Test
  void whatIsNoLessonIsRefusedAndNothingRuns() throws IOException {
    Files.writeString(
        home.resolve("bad.md"), LESSON.replace("kill leader\n```", "kil leader\n```"));
    Files.writeString(home.resolve("newer.md"), LESSON.replace("format: 1", "format: 9"));

    assertThat(types("lesson start bad.md")).contains("there is no command kil");
    assertThat(types("lesson start newer.md")).contains("newer.md:2:9", "newer format");
    assertThat(types("lesson start nowhere.md")).contains("no such local file");
    assertThat(types("lesson start nothing")).isEqualTo("there is no lesson nothing");
    assertThat(types("lesson dance")).isEqualTo("lesson does not know dance");
    assertThat(types("lesson lint bad.md")).endsWith("\n" + "1 mistake");
    assertThat(lab.position()).isEmpty();
  }

  @Test
  void aLessonsOwnLinesReachNoFileOfTheLearners() throws IOException {
    Files.writeString(home.resolve("secret.txt"), "mine");
    String reaching = LESSON.replace("Between.", "```lab\nsample 1 ../secret.txt\n```\n\nBetween.");
    Files.writeString(home.resolve("reaching.md"), reaching);

    assertThat(lab.run("lesson start reaching.md", reply -> {}).status()).isEqualTo(2);
    assertThat(lab.position()).isEmpty();

    // The linter cannot know what a link in the lesson's folder leads to.
    Files.writeString(home.resolve("reaching.md"), reaching.replace("../", "link/"));
    types("lesson start reaching.md");
    Files.createSymbolicLink(LessonSession.folderIn(lab).resolve("link"), home);
    List<String> kinds = new ArrayList<>();
    CommandResult ending =
        lab.run("a", reply -> kinds.add(reply instanceof Reply.Result r ? r.kind() : ""));

    assertThat(ending.message()).isEqualTo("the lesson cannot go on from here");
    assertThat(kinds).as("how a line ended is no prose").contains("typed");
    assertThat(home.resolve("secret.txt")).hasContent("mine");
    assertThat(types("next"))
        .as("not past what did not go well")
        .endsWith("\nthe lesson cannot go on from here")
        .doesNotContain("Between.");
    assertThat(types("skip")).contains("Between.");
  }

  @Test
  void whatALessonBringsIsThereUnderItsNameWhileItIsPlayed() throws IOException {
    String bringing =
        LESSON.replace(
            "Between.",
            """
            ```exhibit file=seen.edn
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            ```

            ```lab
            check seen.edn
            ```

            Between.\
            """);
    Files.writeString(home.resolve("bringing.md"), bringing);
    types("lesson start bringing.md");

    assertThat(types("a")).contains(":process 0", "verdict: linearizable");
    assertThat(types("check seen.edn")).contains("verdict: linearizable");
    types("lesson quit");
    assertThat(types("check seen.edn")).contains("no such local file");
  }

  @Test
  void theCardFollowsThePrompt() {
    types("lesson start sums.md");
    assertThat(CardPiece.of(lab.card()))
        .extracting(CardPiece::kind)
        .containsExactly("QUESTION", "ONWARD");
    types("b");
    assertThat(lab.card().text()).isEqualTo("Between.");
    assertThat(lab.card().suggestion()).isEqualTo("next");
    types("next; a");
    assertThat(CardPiece.of(lab.card()))
        .extracting(CardPiece::kind)
        .containsExactly("TASK", "OPEN", "ONWARD");
    assertThat(lab.card().suggestion()).isEqualTo("kill leader");
    types("back");
    assertThat(lab.card().title()).isEqualTo("One");
    types("quit");
    assertThat(lab.card()).isEqualTo(Card.NONE);
  }

  @Test
  void lessonsOfOthersAreAFolderOrAZip() throws IOException {
    Path folder = Files.createDirectory(home.resolve("class"));
    Files.writeString(folder.resolve("10-sums.md"), LESSON);
    Files.writeString(folder.resolve("notes.md"), "no lesson");
    try (var zip = new ZipOutputStream(Files.newOutputStream(home.resolve("class.zip")))) {
      zip.putNextEntry(new ZipEntry("../../class/10-sums.md"));
      zip.write(LESSON.getBytes(StandardCharsets.UTF_8));
    }

    for (String source : List.of("class", "class.zip")) {
      assertThat(types("lesson list --lessons " + source)).contains("sums").doesNotContain("hour");
      assertThat(types("lesson start sums --lessons " + source)).contains("── One");
      types("quit");
    }
    assertThat(types("lesson list --lessons nowhere")).isEqualTo("there is no nowhere");
    assertThat(types("lesson list --lessons sums.md")).contains("neither a folder nor a zip");
    Files.writeString(folder.resolve("20-bad.md"), LESSON.replace("format: 1", "format: 9"));
    assertThat(types("lesson list --lessons class")).startsWith("20-bad.md:2:9: this lesson has");
  }

  @Test
  void noLessonOfAFolderIsLeftOutSilently() throws IOException {
    Path folder = Files.createDirectory(home.resolve("mine"));
    Files.writeString(folder.resolve("10-sums.md"), LESSON);
    Files.writeString(folder.resolve("Other Sums.MD"), LESSON.replace("id: sums", "id: other"));
    Files.writeString(folder.resolve("copy.md"), LESSON);
    Files.writeString(folder.resolve("draft.md"), LESSON.replace("id: sums", "idd: draft"));

    assertThat(types("lesson pack class.zip --lessons mine"))
        .contains("2 lessons", "left out: copy.md: another lesson", "left out: draft.md:");
    assertThat(types("lesson list --lessons class.zip")).contains("sums", "other");
  }

  @Test
  void aSampleEndsWithItsLessonAndLeavesTheLearnersFilesAlone() throws IOException {
    types("sample 3; lesson start sums.md");
    assertThat(types("sample 5; sample 7 more.bin")).doesNotContain("already exists");
    Path files = LessonSession.folderIn(lab);
    assertThat(files.resolve("sample.bin")).hasSize(5);
    types("lesson quit");

    assertThat(home.resolve("sample.bin")).hasSize(3);
    assertThat(List.of(home.resolve("more.bin"), files)).noneMatch(Files::exists);
  }

  @Test
  void aClassGetsLessonsWithoutSolutionsAndPaperWithoutAnswers() throws IOException {
    Path folder = Files.createDirectory(home.resolve("mine"));
    Files.writeString(folder.resolve("10-sums.md"), LESSON);

    assertThat(types("lesson pack class.zip --lessons mine"))
        .contains("1 lesson, without solutions");
    assertThat(types("lesson start sums --lessons class.zip")).contains("── One");
    types("quit");
    assertThat(LearnersText.of(LESSON))
        .contains("Last.", "```hint")
        .doesNotContain("details", "```solution");
    Files.writeString(home.resolve("given.md"), LearnersText.of(LESSON));
    assertThat(types("lesson lint given.md")).contains("1 mistake");

    assertThat(types("lesson handout class.md --lessons mine")).contains("without answers");
    assertThat(home.resolve("class.md"))
        .content()
        .contains("## Sums", "**What do you think?** What is one and one?", "- [ ] a) Two")
        .contains("**Your turn.** Do something.")
        .doesNotContain("So it is", "kill leader", "Think", "Check:");
    assertThat(types("lesson handout class.md")).contains("class.md");
    assertThat(types("lesson pack class.tar")).isEqualTo("name a file that ends in .zip");
    assertThat(types("lesson test sums.md --report out.txt")).contains("JUnit");
  }

  @Test
  void beforeAClassHandsAreCountedAndNothingIsKept() {
    assertThat(types("lesson start sums.md --present")).contains("votes, as a 12 b 7, or a or b");
    assertThat(types("a 12 b")).contains("each letter with its number");
    assertThat(types("a 12 c 3")).isEqualTo("there is no choice c");
    assertThat(types("a 0 b 0")).isEqualTo("there are no votes");
    assertThat(types("a 12 b 9")).contains("12 of 21 said so: it was a) Two", "So it is.");
    types("next");
    assertThat(types("show")).isEqualTo("there is no task here");
    assertThat(types("b")).contains("noted: b) No");
    assertThat(types("show")).contains("the lesson types  kill leader");
    assertThat(types("show")).isEqualTo("the whole solution was shown");
    types("skip");
    types("quit");
    assertThat(home.resolve("lessons.txt")).doesNotExist();
    assertThat(home.resolve("lesson-work")).doesNotExist();
    assertThat(types("lesson list")).doesNotContain("predictions");

    types("lesson start sums.md");
    assertThat(types("a 12 b 9")).contains("there is no command a");
    assertThat(types("answer a 12 b 9")).isEqualTo("type one letter");
    types("next");
    types("a");
    types("next");
    types("a");
    assertThat(types("show")).isEqualTo("show works only in a lesson that a class watches");
  }

  @Test
  void aPackKeepsHiddenExhibitsAndTheEdition() {
    types("lesson pack all.zip; lesson start detective --lessons all.zip; c; next; b");

    assertThat(types("next")).contains("third.edn").doesNotContain("cannot go on");
    assertThat(types("quit")).doesNotContain("cluster");
    assertThat(types("lesson submit anna.zip; lesson grade anna.zip"))
        .contains("2 of 2")
        .doesNotContain("Remarks");
  }

  @Test
  void aTickDoesNotClaimWhatMustNeverHappen() throws IOException {
    Files.writeString(
        home.resolve("sums.md"), LESSON.replace("type led:", "never lost: false\ntype led:"));

    assertThat(types("lesson start sums.md; a; next; a; task")).contains("✔ avoided so far: lost");
  }

  @Test
  void inFormat2ASuggestionWaitsForTheChecksAboveIt() throws IOException {
    String waiting = LESSON.replace("type led:", "check first: false\ntype led:");
    Files.writeString(home.resolve("one.md"), waiting);
    Files.writeString(home.resolve("two.md"), waiting.replace("format: 1", "format: 2"));

    types("lesson start one.md; a; next; a");
    assertThat(lab.card().suggestion()).isEqualTo("kill leader");
    assertThat(types("lesson start two.md --again; a; next; a")).contains("Do something.");
    assertThat(lab.card().suggestion()).isEmpty();
  }

  @Test
  void theWholeCourseCanBeGivenOut() {
    packAllAndStart(
        Lists.partition(LessonCatalog.lessons(), 6).stream().map(six -> six.get(0)).toList());
  }

  /** Each start reads the whole pack again. */
  @Test
  @Tag("prove")
  void eachLessonStartsFromThePack() {
    packAllAndStart(LessonCatalog.lessons());
  }

  private void packAllAndStart(List<Lesson> lessons) {
    assertThat(types("lesson pack all.zip")).contains(LessonCatalog.lessons().size() + " lessons");
    assertThat(types("lesson list --lessons all.zip")).contains("elections");
    for (var lesson : lessons) {
      assertThat(types("lesson start " + lesson.id() + " --lessons all.zip"))
          .as(lesson.id())
          .doesNotContain("has no solution", "mistake");
      types("quit");
    }
  }

  @Test
  void ofOnesWayAPageIsWritten() throws IOException {
    Files.writeString(
        home.resolve("lessons.txt"),
        """
        done first-hour 2026-03-01 hints 2
        predicted elections/split b c
        predicted elections/votes-needed c c
        at elections 2
        """);

    assertThat(types("lesson list"))
        .contains("✔ first-hour", "… elections", "└ opens", "predictions: 1 of 2 came true")
        .contains("look again at: split vote 0/1");
    assertThat(types("lesson export course.md")).startsWith("wrote ");
    assertThat(home.resolve("course.md"))
        .content()
        .contains("| First steps, in ten minutes | done 2026-03-01 | 2 |  |")
        .contains("| Elections and terms | at 2 of 4 |  | 1 of 2 |")
        .contains("| split vote | 0 of 1 |")
        .contains("- said b) node5, the last to ask.", "- it was c) No node.");
    assertThat(types("lesson export course.txt")).contains("name a file that ends in .md");
  }

  @Test
  void anAuthorSeesAllOfItWithoutPlayingIt() {
    assertThat(types("lesson preview sums.md"))
        .contains("── One", "afterwards", "So it is.", "your turn", "hint 2 of 2");
    assertThat(lab.position()).isEmpty();
  }

  @Test
  void anAuthorBeginsWithAWholeLesson() throws IOException {
    assertThat(types("lesson new mine")).contains("wrote mine.md");
    assertThat(types("lesson lint mine.md")).isEqualTo("no mistakes");
    Files.copy(home.resolve("mine.md"), home.resolve("SAVED.MD"));
    assertThat(types("lesson lint SAVED.MD")).isEqualTo("no mistakes");
    assertThat(types("lesson new mine")).contains("exists already");
    assertThat(types("lesson new ../mine")).contains("small letters");
  }
}
