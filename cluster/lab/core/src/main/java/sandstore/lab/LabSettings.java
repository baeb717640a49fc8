package sandstore.lab;

import com.google.common.base.Splitter;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sandstore.wire.program.ProgramLauncher;
import sandstore.wire.settings.ElectionMode;

/**
 * What a lab is started with.
 *
 * @param home folder for everything the lab keeps
 * @param java the java executable for nodes
 * @param classPath for nodes
 * @param nodeFlags JVM flags for nodes, the class-data archive among them
 * @param workingFolder local paths in commands are relative to it
 * @param elections when Raft's timers may change the leader
 * @param programs starts the programs of learners
 * @param nodesRunRule whether the nodes run a learner's rule, and so are such programs
 */
public record LabSettings(
    Path home,
    Path java,
    String classPath,
    List<String> nodeFlags,
    Path workingFolder,
    ElectionMode elections,
    ProgramLauncher programs,
    boolean nodesRunRule) {
  private static final String BOOT_CLASSES = "-Xbootclasspath/a:";

  public LabSettings {
    nodeFlags = List.copyOf(nodeFlags);
  }

  /** The lab starts the first election, and the timers of the nodes start all others. */
  public LabSettings(
      Path home, Path java, String classPath, List<String> nodeFlags, Path workingFolder) {
    this(
        home,
        java,
        classPath,
        nodeFlags,
        workingFolder,
        ElectionMode.AUTOMATIC,
        ProgramLauncher.UNCONFINED,
        false);
  }

  /** The settings of a second lab that starts its nodes in the same way. */
  public LabSettings withFolders(Path otherHome, Path otherWorkingFolder) {
    return new LabSettings(
        otherHome,
        java,
        classPath,
        nodeFlags,
        otherWorkingFolder,
        elections,
        programs,
        nodesRunRule);
  }

  /** A copy whose nodes get these JVM flags instead. */
  public LabSettings withNodeFlags(List<String> flags) {
    return new LabSettings(
        home, java, classPath, flags, workingFolder, elections, programs, nodesRunRule);
  }

  /** A copy whose nodes run in this mode. */
  public LabSettings withElections(ElectionMode mode) {
    return new LabSettings(
        home, java, classPath, nodeFlags, workingFolder, mode, programs, nodesRunRule);
  }

  /** A copy that starts the programs of learners with this launcher. */
  public LabSettings withPrograms(ProgramLauncher launcher) {
    return new LabSettings(
        home, java, classPath, nodeFlags, workingFolder, elections, launcher, nodesRunRule);
  }

  /** The Java and the classes that a node loads. */
  public List<Path> nodeFiles() {
    Stream<String> paths =
        nodeFlags.stream()
            .filter(flag -> flag.startsWith(BOOT_CLASSES))
            .map(flag -> flag.substring(BOOT_CLASSES.length()));
    return Stream.concat(
            Stream.of(java.resolveSibling("..")),
            Stream.concat(paths, Stream.of(classPath))
                .flatMap(Splitter.on(File.pathSeparator).omitEmptyStrings()::splitToStream)
                .map(Path::of))
        .toList();
  }

  /** A copy whose nodes load the classes of a learner's rule from this folder. */
  public LabSettings withRule(Path classes) {
    List<String> flags = new ArrayList<>(programs.javaFlags());
    flags.add(BOOT_CLASSES + classes); // before the product's classes
    // The archive of classes has the product's rule.
    nodeFlags.stream().filter(flag -> !flag.startsWith("-XX:AOTCache")).forEach(flags::add);
    return new LabSettings(home, java, classPath, flags, workingFolder, elections, programs, true);
  }
}
