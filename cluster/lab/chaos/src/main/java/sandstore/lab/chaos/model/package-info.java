/**
 * A reference model of the store, and its comparison with a real one.
 *
 * <p>{@code StoreModel} has the rules of the manual on plain maps. It knows no log, no tree and no
 * counts of owners. {@link sandstore.lab.chaos.model.RandomSteps} makes a sequence of operations
 * from a seed. {@link sandstore.lab.chaos.model.ModelRun} runs each on the model and on a {@link
 * sandstore.lab.chaos.model.ModelTarget}, and compares the answer, all listings and the bytes.
 *
 * <p>There are two targets: a cluster, for the workload {@code model}, and a node's state machine
 * in memory, for {@code ReferenceModelTest}. The workload is part of the product, so the sequences
 * come from no test library.
 *
 * <p>Left out: concurrent clients, which the other workloads have; times, and the metadata and tags
 * of objects; and the places of replicas, which the invariants check.
 */
@NullMarked
package sandstore.lab.chaos.model;

import org.jspecify.annotations.NullMarked;
