// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import sandstore.lessons.grade.ItemResult.Fingerprint;

/** Finds work that several submissions share. Two runs of a real cluster are never equal. Pure. */
public final class SharedWork {
  private static final int MAX_NAMED = 3;

  private final List<String> names;
  private final List<List<Fingerprint>> fingerprints;
  private final SetMultimap<String, Integer> owners = LinkedHashMultimap.create();

  /** Takes the name and the results of each submission. */
  public SharedWork(List<String> names, List<List<ItemResult>> results) {
    this.names = names;
    fingerprints =
        results.stream()
            .map(own -> own.stream().flatMap(result -> result.fingerprints().stream()).toList())
            .toList();
    for (int index = 0; index < names.size(); index++) {
      for (Fingerprint fingerprint : fingerprints.get(index)) {
        owners.put(fingerprint.hash(), index);
      }
    }
  }

  /** The name of the first earlier submission with the same program. */
  Optional<String> firstOwnerOfProgram(int index) {
    return fingerprints.get(index).stream()
        .filter(fingerprint -> fingerprint.kind().equals(Fingerprint.PROGRAM))
        .map(fingerprint -> owners.get(fingerprint.hash()).iterator().next())
        .filter(first -> first != index)
        .map(names::get)
        .findFirst();
  }

  /** Names the other submissions that have this one's work of a kind. */
  public List<String> remarks(int index, String kind) {
    ListMultimap<Integer, String> shared = MultimapBuilder.treeKeys().arrayListValues().build();
    for (Fingerprint own : fingerprints.get(index)) {
      owners.get(own.hash()).stream()
          .filter(other -> other != index && own.kind().equals(kind))
          .forEach(other -> shared.put(other, own.label()));
    }
    List<String> remarks = new ArrayList<>();
    for (int other : Iterables.limit(shared.keySet(), MAX_NAMED)) {
      remarks.add(
          "the same %s as %s's of %s"
              .formatted(
                  kind,
                  names.get(other),
                  String.join(", ", new LinkedHashSet<>(shared.get(other)))));
    }
    if (shared.keySet().size() > MAX_NAMED) {
      remarks.add("the same %s in %s more".formatted(kind, shared.keySet().size() - MAX_NAMED));
    }
    return remarks;
  }
}
