// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import java.util.Optional;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;

/** Passes a question to a learner's part. Thread-safe. */
public interface PartAdvisor {
  /** Has no parts. */
  PartAdvisor NONE =
      new PartAdvisor() {
        @Override
        public boolean decides(PartKind kind) {
          return false;
        }

        @Override
        public Optional<PartAnswer> ask(PartQuestion question) {
          return Optional.empty();
        }
      };

  /**
   * Whether such a part is in use. It costs almost nothing, so call it before you build a question.
   */
  boolean decides(PartKind kind);

  /**
   * Waits a few seconds at most. An interrupt ends the wait, and stays set.
   *
   * @return an answer that is valid for this question; empty if the built-in rule must decide
   */
  Optional<PartAnswer> ask(PartQuestion question);
}
