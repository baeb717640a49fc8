// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

/** A command that never becomes a job because of the clock; see {@link ClockUse#IMMEDIATE}. */
public interface ImmediateCommand extends LabCommand {
  @Override
  default ClockUse clockUse(CommandContext context) {
    return ClockUse.IMMEDIATE;
  }
}
