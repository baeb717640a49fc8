/**
 * The views of the event stream itself: as sentences ({@code EventsView}), and as counts for each
 * second ({@code MetricsView}).
 *
 * <p>{@code EventList} decides which events are routine and which colour each has. {@code
 * EventRows} wraps their sentences. Other views use both. The sentences come from {@code
 * EventSentence}, so that the prompt and the views say the same.
 */
@NullMarked
package sandstore.shell.view.events;

import org.jspecify.annotations.NullMarked;
