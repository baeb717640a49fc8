// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.glossary;

import java.util.List;

/** Gives the glossary the legends of the live views, which are in another module. */
public interface SignLegend {
  /** One line for each view that has this sign; none if no view has it. */
  List<String> meanings(String sign);
}
