// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import java.util.List;
import java.util.Map;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.LogTerms;
import sandstore.proto.EntriesAppended;
import sandstore.proto.EntriesTruncated;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;

/** What the latest log entries hold, and which ones each node struck out last, for the web page. */
public final class LogSection implements PageSection {
  private static final int ENTRIES = 60;

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    EntriesAppended added = event.event().getEntriesAppended();
    for (int i = 0; listed && i < added.getOperationsCount(); i++) {
      long index = added.getFirst() + i;
      state.append(
          "entries",
          index + "/" + LogTerms.termAt(added.getTermsList(), index),
          EntryText.explained(added.getOperations(i)),
          ENTRIES);
    }
    if (event.event().hasEntriesTruncated()) {
      EntriesTruncated gone = event.event().getEntriesTruncated();
      var terms = gone.getTermsList().stream().map(run -> List.of(run.getFirst(), run.getTerm()));
      state.set(
          "struck",
          event.event().getNode(),
          Map.of(
              "firstIndex", gone.getFirst(), "lastIndex", gone.getLast(), "terms", terms.toList()));
    }
  }
}
