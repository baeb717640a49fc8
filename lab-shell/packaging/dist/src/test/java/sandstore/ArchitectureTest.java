package sandstore;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethod;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import sandstore.client.BufferReservation;
import sandstore.client.Call;
import sandstore.client.Content;
import sandstore.client.Listener;
import sandstore.client.Progress;
import sandstore.client.Range;
import sandstore.client.RepeatableSource;

/**
 * Rules that hold inside a module. Which module may use which stands in the modules' {@code
 * pom.xml}, and the compiler holds it. All modules are on the class path here.
 */
@AnalyzeClasses(packages = "sandstore", importOptions = ArchitectureTest.NoTests.class)
@ArchTag("lint")
final class ArchitectureTest {
  private static final String RAFT = "sandstore.node.raft..";
  private static final String DISK = "sandstore.node.disk..";

  /** It keeps the files that a lab would keep for the node. No disk fault may reach these. */
  private static final String STANDALONE = "sandstore.node.standalone..";

  private static final String METADATA = "sandstore.node.metadata..";
  private static final String PLACEMENT = "sandstore.node.placement..";
  private static final String RULES = "sandstore.node.rule..";
  private static final String LAB = "sandstore.lab";
  private static final String CLUSTER = "sandstore.lab.cluster";
  private static final String CLIENT = "sandstore.client";

  /** The options and callbacks that a program passes to the client. All its packages use them. */
  private static final DescribedPredicate<JavaClass> CLIENT_OPTIONS =
      JavaClass.Predicates.belongToAnyOf(
          BufferReservation.class,
          Call.class,
          Content.class,
          Listener.class,
          Progress.class,
          Range.class,
          RepeatableSource.class);

  /** Leaves out the test classes, in each profile's folder and in the jars that modules share. */
  static final class NoTests implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar") && !location.contains("/test-classes/");
    }
  }

  @ArchTest
  static void aCommandStartsAProgramOnlyWithTheRightToRunOne(JavaClasses classes) {
    ProgramStarts starts = new ProgramStarts(classes);
    assertThat(starts.starters())
        .extracting(method -> method.getOwner().getSimpleName())
        .contains("CommandProcess", "PortForward", "HdfsSide", "LineProgram", "RuleCompiler", "Up");
    assertThat(starts.starters().stream().flatMap(one -> starts.unguardedWayTo(one).stream()))
        .isEmpty();
  }

  @ArchTest
  static final ArchRule ONE_LAUNCHER_STARTS_THE_PROGRAMS_OF_LEARNERS =
      noClasses()
          .that()
          .resideInAnyPackage("sandstore.lessons..", "sandstore.ownraft..", "sandstore.lab.part..")
          .should(callMethod(ProcessBuilder.class, "start"));

  @ArchTest
  static final ArchRule ONLY_RAFT_KNOWS_JRAFT =
      noClasses()
          .that()
          .resideInAPackage("sandstore..")
          .and()
          .resideOutsideOfPackage(RAFT)
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.alipay..");

  @ArchTest
  static final ArchRule A_NODES_BYTES_GO_THROUGH_ITS_DISK =
      noClasses()
          .that()
          .resideInAPackage("sandstore.node..")
          .and()
          .resideOutsideOfPackages(DISK, STANDALONE)
          .should()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.nio.file.Files")
          .orShould()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.nio.channels.FileChannel");

  @ArchTest
  static final ArchRule THE_NAMESPACE_HAS_NO_CLOCK =
      noClasses()
          .that()
          .resideInAnyPackage(METADATA, PLACEMENT, RULES)
          .should(callMethod(System.class, "currentTimeMillis"))
          .orShould(callMethod(System.class, "nanoTime"))
          .orShould(callMethod(Math.class, "random"))
          .orShould()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.util.Random")
          .orShould()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
          .orShould()
          .dependOnClassesThat(
              resideInAPackage("sandstore.node..")
                  .and(DescribedPredicate.not(resideInAnyPackage(METADATA, PLACEMENT, RULES))));

  @ArchTest
  static final ArchRule EACH_USE_OF_TIME_CHOOSES_ITS_CLOCK =
      classes()
          .that()
          .resideInAnyPackage(
              "sandstore.wire..",
              "sandstore.client..",
              "sandstore.gateway..",
              "sandstore.node..",
              "sandstore.ownraft.node..")
          .and()
          .resideOutsideOfPackage("sandstore.wire.clock")
          .should(new ClockChoice());

  @ArchTest
  static final ArchRule NO_EXCEPTION_ENDS_A_PERIODIC_TASK =
      noClasses()
          .that()
          .doNotHaveSimpleName("PeriodicTask")
          .should()
          .callMethodWhere(
              JavaCall.Predicates.target(
                  HasName.Predicates.nameMatching("scheduleWithFixedDelay|scheduleAtFixedRate")));

  @ArchTest
  static final ArchRule NO_DESCENDANTS_OF_A_REUSED_PROCESS_ID =
      noClasses()
          .that()
          .doNotHaveSimpleName("ProcessTree")
          .should(callMethod(Process.class, "descendants"));

  @ArchTest
  static final ArchRule NO_PACKAGE_CYCLES =
      slices().assignedFrom(new Packages()).should().beFreeOfCycles();

  /** One slice for each package, and one for the client's options. */
  private static final class Packages implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = CLIENT_OPTIONS.test(type) ? "the client's options" : type.getPackageName();
      return type.getName().startsWith("sandstore.")
          ? SliceIdentifier.of(name)
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "the packages";
    }
  }

  @ArchTest
  static final ArchRule THE_CLIENT_HAS_NO_ARROW_UP =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .ensureAllClassesAreContainedInArchitectureIgnoring(resideOutsideOfPackage(CLIENT + ".."))
          .layer("options")
          .definedBy(CLIENT_OPTIONS)
          .layer("call")
          .definedBy(CLIENT + ".internal.call")
          .layer("transfer")
          .definedBy(CLIENT + ".internal.transfer")
          .layer("read")
          .definedBy(CLIENT + ".internal.read")
          .layer("write")
          .definedBy(CLIENT + ".internal.write")
          .layer("api")
          .definedBy(resideInAPackage(CLIENT).and(DescribedPredicate.not(CLIENT_OPTIONS)))
          .whereLayer("options")
          .mayNotAccessAnyLayer()
          .whereLayer("call")
          .mayOnlyAccessLayers("options")
          .whereLayer("transfer")
          .mayOnlyAccessLayers("options", "call")
          .whereLayer("read")
          .mayOnlyAccessLayers("options", "call", "transfer")
          .whereLayer("write")
          .mayOnlyAccessLayers("options", "call", "transfer", "read");

  @ArchTest
  static final ArchRule ONLY_THE_CLIENT_USES_ITS_INTERNALS =
      noClasses()
          .that()
          .resideOutsideOfPackage(CLIENT + "..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(CLIENT + ".internal..");

  @ArchTest
  static final ArchRule NO_CLASS_CYCLES_IN_THE_LAB_AND_THE_CLIENT =
      slices().assignedFrom(new TopLevelClasses()).should().beFreeOfCycles();

  /**
   * One slice for each top-level class of the lab's core and of the client, with its nested
   * classes.
   */
  private static final class TopLevelClasses implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = type.getPackageName();
      return name.equals(LAB) || name.startsWith(CLUSTER) || name.startsWith(CLIENT)
          ? SliceIdentifier.of(type.getName().replaceAll("\\$.*", ""))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "the classes of the lab's core and of the client";
    }
  }

  /** Released programs import the two other names. */
  @ArchTest
  static final ArchRule EXCEPTIONS_ARE_NAMED_SO =
      classes()
          .that()
          .areAssignableTo(Exception.class)
          .should()
          .haveNameMatching(".*(Exception|\\.DefiniteFailure|\\.UnknownOutcome)");

  @ArchTest
  static void oneNameStandsForOneClass(JavaClasses all) {
    assertThat(
            all.stream()
                .filter(
                    type -> type.isTopLevelClass() && !type.getName().startsWith("sandstore.proto"))
                .map(JavaClass::getSimpleName)
                .filter(name -> !name.equals("package-info")))
        .doesNotHaveDuplicates();
  }

  @ArchTest
  static void theBenchmarksShareNoPackageWithTheProduct(JavaClasses all) {
    assertThat(
            all.stream()
                .filter(type ->
                    type.getSource()
                        .orElseThrow()
                        .getUri()
                        .toString()
                        .matches(".*(lab-shell/benchmarks/target|sandstore-benchmarks).*")))
        .isNotEmpty()
        .allMatch(type -> type.getPackageName().startsWith("sandstore.benchmarks."));
  }

  /** A rule about a package that was renamed would check nothing. */
  @ArchTest
  static void everyPackageOfARuleExists(JavaClasses all) {
    assertThat(List.of(RAFT, DISK, STANDALONE, METADATA, PLACEMENT, LAB, CLUSTER))
        .allMatch(name -> all.stream().anyMatch(resideInAPackage(name)));
  }
}
