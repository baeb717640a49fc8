package sandstore.lab.history;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The operations of all clients, and the faults during them.
 *
 * @param operations sorted by invocation
 * @param faults the periods in which faults were active
 * @param remarks one sentence for each omission or assumption
 * @param gaps one sentence for each part that is missing although it should be checked. A history
 *     with a gap can show a violation, but not that there was none
 * @param unjudgedPaths the top-level files and folders that are left out, because the history lacks
 *     some of their writes; sorted
 */
public record History(
    List<Operation> operations,
    List<FaultPeriod> faults,
    List<String> remarks,
    List<String> gaps,
    List<String> unjudgedPaths) {
  /** A history without gaps. */
  public History(List<Operation> operations, List<FaultPeriod> faults, List<String> remarks) {
    this(operations, faults, remarks, List.of(), List.of());
  }

  public History {
    gaps = List.copyOf(gaps);
    unjudgedPaths = List.copyOf(unjudgedPaths);
    operations = List.copyOf(operations);
    faults = List.copyOf(faults);
    remarks = List.copyOf(remarks);
  }

  public static History of(List<Operation> operations) {
    return new History(operations, List.of(), List.of());
  }

  /** A copy with more remarks. */
  History with(List<String> more) {
    return new History(
        operations,
        faults,
        Stream.concat(remarks.stream(), more.stream()).toList(),
        gaps,
        unjudgedPaths);
  }

  /** All keys, in the order of their first use. */
  public List<String> keys() {
    Set<String> keys = new LinkedHashSet<>();
    for (Operation o : operations) {
      keys.add(o.key());
      if (o.is(OperationType.RENAME)) {
        keys.add(o.argument().text());
      }
    }
    return List.copyOf(keys);
  }

  /** The operations on one key. */
  public History of(String key) {
    return new History(
        operations.stream().filter(o -> o.key().equals(key)).toList(),
        faults,
        remarks,
        gaps,
        unjudgedPaths);
  }

  /** How many clients took part. */
  public int clients() {
    return (int) operations.stream().map(Operation::client).distinct().count();
  }
}
