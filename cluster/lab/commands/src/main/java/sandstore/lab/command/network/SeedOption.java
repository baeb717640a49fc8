// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.network;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import sandstore.lab.CommandContext;

/** The option {@code --seed} of a link fault that chooses its messages at random. */
final class SeedOption {
  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "the seed of the random choices (default: 1, or the seed of lab run)")
  private @Nullable Long seed;

  long value(CommandContext context) {
    return FaultSeed.of(context.cluster()).unless(seed);
  }
}
