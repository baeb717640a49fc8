// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;

/**
 * The cards that a lesson has produced so far, and the reader's place among them. Not thread-safe.
 *
 * <ul>
 *   <li>A step is the text of one {@link CardSpan}, a verdict, or a summary. A long step has
 *       several cards.
 *   <li>Only the last step can have unread cards.
 *   <li>The reader is at or before the furthest card that was read.
 * </ul>
 */
public final class CardDeck {
  private final List<Slot> slots = new ArrayList<>();
  private int lastStep;
  private int furthest;
  private int reading;

  private record Slot(int screen, int part, Card card) {
    Slot with(Card other) {
      return new Slot(screen, part, other);
    }
  }

  /** Adds a step that belongs to a part of a screen, and moves the reader to its first card. */
  public void add(int screen, int part, List<Card> cards) {
    lastStep = slots.size();
    cards.forEach(card -> slots.add(new Slot(screen, part, card)));
    furthest = lastStep;
    reading = lastStep;
  }

  /** Replaces the cards of the last step by at least one. The reader stays in place. */
  public void replaceLastStep(List<Card> cards) {
    Slot first = slots.get(lastStep);
    removeLastStep();
    cards.forEach(card -> slots.add(first.with(card)));
    furthest = Math.min(furthest, slots.size() - 1);
    reading = Math.min(reading, furthest);
  }

  /** The cards of the last step. */
  public List<Card> lastStep() {
    return slots.subList(lastStep, slots.size()).stream().map(Slot::card).toList();
  }

  /** Removes the steps of this part and of all later ones. Call {@link #add} next. */
  public void removeFrom(int screen, int part) {
    slots.removeIf(
        slot -> slot.screen() > screen || (slot.screen() == screen && slot.part() >= part));
  }

  /** Removes the last step. Call {@link #add} next. */
  public void removeLastStep() {
    slots.subList(lastStep, slots.size()).clear();
  }

  /** Whether it has a step of this part. */
  public boolean has(int screen, int part) {
    return slots.stream().anyMatch(slot -> slot.screen() == screen && slot.part() == part);
  }

  /** Removes the marks and moments of all cards, because their cluster is gone. */
  public void forgetPictures() {
    slots.replaceAll(slot -> slot.with(ofEarlierCluster(slot.card())));
  }

  /** The card without its marks and its moment, and with a notice that says why. */
  public static Card ofEarlierCluster(Card card) {
    return card.toBuilder()
        .picture(CardPicture.LIVE)
        .notice("This card describes an earlier cluster, not the present one.")
        .build();
  }

  /** Moves one card back; false at the first card. */
  public boolean back() {
    return moveTo(reading - 1);
  }

  /** Moves one card on; false at the last card. */
  public boolean forward() {
    return moveTo(reading + 1);
  }

  /** Moves to the last card of the screen before the reader's; false in the first screen. */
  public boolean toPreviousScreen() {
    return moveTo(Iterables.indexOf(slots, slot -> slot.screen() == screen()) - 1);
  }

  /** Moves to the first card of the screen after the reader's; false in the last screen. */
  public boolean toNextScreen() {
    return moveTo(Iterables.indexOf(slots, slot -> slot.screen() > screen()));
  }

  private boolean moveTo(int card) {
    if (card < 0 || card >= slots.size()) {
      return false;
    }
    reading = card;
    furthest = Math.max(furthest, reading);
    return true;
  }

  /** The screen of the reader's card, from 0. */
  public int screen() {
    return slots.get(reading).screen();
  }

  /** All cards of that screen. */
  public List<Card> cardsOfScreen() {
    return slots.stream().filter(slot -> slot.screen() == screen()).map(Slot::card).toList();
  }

  public boolean isInLastScreen() {
    return screen() == slots.get(slots.size() - 1).screen();
  }

  /** Moves to the last card, past any unread ones. */
  public void toLastCard() {
    furthest = slots.size() - 1;
    reading = furthest;
  }

  public boolean isAtLastCard() {
    return reading == slots.size() - 1;
  }

  public boolean isInLastStep() {
    return reading >= lastStep;
  }

  /** Whether the reader has gone back. */
  public boolean isEarlier() {
    return reading < furthest;
  }

  /** How many cards of the last step the reader has reached. */
  public int reachedInLastStep() {
    return furthest - lastStep + 1;
  }

  /** How many verdicts of this screen it has. */
  public int verdicts(int screen) {
    return (int)
        slots.stream()
            .filter(slot -> slot.screen() == screen && slot.card().verdict().isPresent())
            .count();
  }

  /**
   * The reader's card, with its number.
   *
   * @param coming how many cards the lesson will still add
   */
  public Card card(int coming) {
    return slots.get(reading).card().toBuilder()
        .number(reading + 1)
        .count(slots.size() + coming)
        .earlier(isEarlier())
        .back(reading > 0 ? "back" : "")
        .build();
  }
}
