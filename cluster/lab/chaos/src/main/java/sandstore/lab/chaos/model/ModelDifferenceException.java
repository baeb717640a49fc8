// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The store and the model differ. The message says where, and what each of them has. */
public final class ModelDifferenceException extends RuntimeException {
  ModelDifferenceException(String message) {
    super(message);
  }

  /** Throws this exception unless the two values are equal. */
  public static void check(String what, @Nullable Object model, @Nullable Object store) {
    if (!Objects.equals(model, store)) {
      String text = what + ": the model has " + model + ", the store " + store;
      throw new ModelDifferenceException(text.replace('\n', ' '));
    }
  }
}
