// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.glossary;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.lab.HelpTopics;

/** Lets the search for commands suggest terms of the glossary. */
@AutoService(HelpTopics.class)
public final class GlossaryTopics implements HelpTopics {
  @Override
  public List<HelpTopics.Topic> topics() {
    return Glossary.TERMS.stream()
        .map(term -> new HelpTopics.Topic(term.names(), term.meaning()))
        .toList();
  }
}
