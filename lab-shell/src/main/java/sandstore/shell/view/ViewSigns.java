// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import com.google.auto.service.AutoService;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.glossary.SignLegend;

/** Lets {@code help} explain the signs of the views. */
@AutoService(SignLegend.class)
public final class ViewSigns implements SignLegend {
  @Override
  public List<String> meanings(String sign) {
    List<String> lines = new ArrayList<>();
    for (View view : ViewCatalog.ALL) {
      for (LegendEntry entry : view.legend()) {
        if (entry.sign().equals(sign) || signs(entry).contains(sign)) {
          lines.add("in watch " + view.name() + ":  " + entry.sign() + "  " + entry.meaning());
        }
      }
    }
    return lines;
  }

  static List<String> signs(LegendEntry entry) {
    return Splitter.onPattern("[ ,]+").splitToList(entry.sign());
  }
}
