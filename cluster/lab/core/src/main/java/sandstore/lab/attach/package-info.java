/**
 * Connects more terminals to the lab that holds a home.
 *
 * <p><b>Connecting.</b> The lab starts a gRPC server on loopback, and writes its port to the file
 * {@code door} in the home. Only the home's owner can read the port and the token, and every call
 * needs the token.
 *
 * <p><b>Commands.</b> Each line is one call of {@code LabService.Run}. Replies stream back, then
 * the result. Ctrl-C is a message on the call, because the user wants to know the outcome.
 * Cancelling the call also stops the command. If the terminal does not read, the command waits, as
 * it would after Ctrl-S.
 *
 * <p><b>Events.</b> {@code LabService.Watch} sends a snapshot of the view and then the events. The
 * terminal folds them as the lab does, so prompt, status line and completion use the same code.
 *
 * <p><b>Programs.</b> A {@link sandstore.lab.attach.ConfinedSession} runs lines with the limits of
 * the network, which the lab enforces. It subscribes to no events, so an idle cluster stays quiet.
 *
 * <p><b>Left out.</b> Other machines cannot attach, because commands can read and write the user's
 * files.
 */
@NullMarked
package sandstore.lab.attach;

import org.jspecify.annotations.NullMarked;
