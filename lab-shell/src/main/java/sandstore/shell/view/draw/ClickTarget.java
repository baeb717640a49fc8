// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.draw;

/** What a click on a part of a {@link Canvas} means. */
public interface ClickTarget {}
