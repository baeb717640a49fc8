// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import org.jspecify.annotations.Nullable;
import sandstore.lab.SidePanel;

/**
 * What the user does in the picture.
 *
 * @param selection null if nothing is selected
 * @param command the line of the last action
 * @param notice one line about the last action, or about the drag in progress
 * @param focus the part that a lesson highlights
 */
public record Interaction(
    @Nullable Selection selection, String command, String notice, SidePanel.Focus focus) {
  static final Interaction NONE = new Interaction(null, "", "", SidePanel.Focus.NONE);
}
