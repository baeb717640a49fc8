// SPDX-License-Identifier: Apache-2.0
package sandstore;

import com.google.common.collect.Iterables;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.LabCommand;
import sandstore.wire.settings.OwnRaftSettings;

/**
 * Finds the ways from a command to the start of a program that pass no check of the caller's right.
 *
 * <p>A method is guarded if it makes that check, or if all its callers are guarded. An instance
 * method is also guarded if all constructors of its class are, because it needs an instance.
 */
final class ProgramStarts {
  /**
   * They run only the lab's own Java or a fixed tool of the system, and no line chooses the program
   * or its options.
   */
  private static final Set<String> FIXED_PROGRAMS =
      Set.of(
          "FileErrors",
          "JLineTerminal",
          "LaunchChecks",
          "MouseMode",
          "NodeProcess",
          "NodeSpawner",
          "ProcessMeter",
          "ProcessTable",
          "SourceCommit",
          "SystemProbes",
          "Watchdog");

  private static final String CHECK = "requireRightToRunPrograms";

  private final JavaClasses classes;
  private final Set<JavaCodeUnit> open = new HashSet<>();

  ProgramStarts(JavaClasses classes) {
    this.classes = classes;
  }

  /** The methods that start a program which a line or a file can choose. */
  List<JavaCodeUnit> starters() {
    return classes.stream()
        .filter(type -> !FIXED_PROGRAMS.contains(type.getSimpleName()))
        .flatMap(type -> type.getCodeUnits().stream())
        .filter(ProgramStarts::startsProgram)
        .toList();
  }

  /** A node starts the program that its {@link OwnRaftSettings} name. */
  private static boolean startsProgram(JavaCodeUnit method) {
    return method.getAccessesFromSelf().stream()
        .anyMatch(access ->
            (access.getName().equals("<init>")
                    && (access.getTargetOwner().isEquivalentTo(ProcessBuilder.class)
                        || access.getTargetOwner().isEquivalentTo(OwnRaftSettings.class)))
                || (access.getName().equals("exec")
                    && access.getTargetOwner().isEquivalentTo(Runtime.class)));
  }

  /** A chain of calls from this method up to a command; empty if the method is guarded. */
  Optional<String> unguardedWayTo(JavaCodeUnit method) {
    if (method.getMethodCallsFromSelf().stream().anyMatch(call -> call.getName().equals(CHECK))
        || !open.add(method)) {
      return Optional.empty();
    }
    try {
      JavaClass owner = method.getOwner();
      String name = owner.getSimpleName() + "." + method.getName();
      if (owner.isAssignableTo(LabCommand.class)
          && (method.isConstructor() || !overridden(method).isEmpty())) {
        return Optional.of(name);
      }
      boolean needsInstance =
          method.isMethod()
              && !method.getModifiers().contains(JavaModifier.STATIC)
              && !owner.getConstructors().isEmpty();
      if (needsInstance && isConstructedOnlyUnderGuard(owner)) {
        return Optional.empty();
      }
      return firstWay(callers(method)).map(way -> name + " <- " + way);
    } finally {
      open.remove(method);
    }
  }

  /** A class that no code constructs may still come from a service loader. */
  private boolean isConstructedOnlyUnderGuard(JavaClass type) {
    return type.getConstructors().stream().anyMatch(one -> callers(one).findAny().isPresent())
        && firstWay(type.getConstructors().stream().map(JavaCodeUnit.class::cast)).isEmpty();
  }

  private Optional<String> firstWay(Stream<JavaCodeUnit> methods) {
    return methods.distinct().map(this::unguardedWayTo).flatMap(Optional::stream).findFirst();
  }

  /** Includes the callers of the methods of this project that it overrides. */
  private static Stream<JavaCodeUnit> callers(JavaCodeUnit method) {
    return Stream.concat(Stream.of(method), overridden(method).stream())
        .filter(called -> called.getOwner().getPackageName().startsWith("sandstore"))
        .flatMap(called -> called.getAccessesToSelf().stream())
        .map(access -> access.getOrigin());
  }

  private static List<JavaMethod> overridden(JavaCodeUnit method) {
    List<JavaMethod> found = new ArrayList<>();
    JavaClass owner = method.getOwner();
    for (JavaClass type :
        Iterables.concat(owner.getAllRawInterfaces(), owner.getAllRawSuperclasses())) {
      type.getMethods().stream()
          .filter(other -> other.getName().equals(method.getName()))
          .filter(other -> other.getParameters().size() == method.getParameters().size())
          .forEach(found::add);
    }
    return found;
  }
}
