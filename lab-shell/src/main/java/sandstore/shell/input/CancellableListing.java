// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.input;

import java.util.function.BooleanSupplier;

/**
 * Gives up a slow listing when the user types on, so that Tab does not delay the next keys.
 *
 * @param typedOn whether text waits at the keyboard; the calling thread asks it
 */
public record CancellableListing(FolderListing listing, BooleanSupplier typedOn)
    implements FolderListing {
  @Override
  public Names names(String path, String begin) {
    return BoundedLookup.ask(() -> listing.names(path, begin), Names.NONE, typedOn);
  }

  @Override
  public String start() {
    return BoundedLookup.ask(listing::start, "/", typedOn);
  }
}
