// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import sandstore.proto.ObjectRemoval;
import sandstore.proto.OperationResult;
import sandstore.proto.OperationResults;
import sandstore.proto.RemoveObjects;
import sandstore.wire.DefiniteFailure;

/** Runs a list of removals in one entry. One that fails changes nothing, and the others go on. */
final class ApplyRemoveObjects {
  private static final int MAX_REMOVALS = 1000;

  private ApplyRemoveObjects() {}

  static OperationResult apply(NamespaceDraft draft, RemoveObjects request) {
    if (request.getRemovalsCount() > MAX_REMOVALS) {
      throw Results.badRequest("one entry has at most " + MAX_REMOVALS + " removals");
    }
    OperationResults.Builder results = OperationResults.newBuilder();
    for (ObjectRemoval removal : request.getRemovalsList()) {
      NamespaceDraft step = draft.next();
      try {
        results.addResults(
            removal.hasRemove()
                ? ApplyRemove.apply(step, removal.getRemove())
                : ApplyRemoveVersions.apply(step, removal.getRemoveVersions()));
        draft.adopt(step);
      } catch (DefiniteFailure e) {
        results.addResults(Results.failed(e));
      }
    }
    return OperationResult.newBuilder().setEach(results).build();
  }
}
