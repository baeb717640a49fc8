package sandstore.lab;

import java.nio.file.Path;
import java.util.List;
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
 */
public record LabSettings(
    Path home,
    Path java,
    String classPath,
    List<String> nodeFlags,
    Path workingFolder,
    ElectionMode elections) {
  public LabSettings {
    nodeFlags = List.copyOf(nodeFlags);
  }

  /** The lab starts the first election, and the timers of the nodes start all others. */
  public LabSettings(
      Path home, Path java, String classPath, List<String> nodeFlags, Path workingFolder) {
    this(home, java, classPath, nodeFlags, workingFolder, ElectionMode.AUTOMATIC);
  }

  /** The settings of a second lab that starts its nodes in the same way. */
  public LabSettings withFolders(Path otherHome, Path otherWorkingFolder) {
    return new LabSettings(otherHome, java, classPath, nodeFlags, otherWorkingFolder, elections);
  }

  /** A copy whose nodes get these JVM flags instead. */
  public LabSettings withNodeFlags(List<String> flags) {
    return new LabSettings(home, java, classPath, flags, workingFolder, elections);
  }

  /** A copy whose nodes run in this mode. */
  public LabSettings withElections(ElectionMode mode) {
    return new LabSettings(home, java, classPath, nodeFlags, workingFolder, mode);
  }
}
