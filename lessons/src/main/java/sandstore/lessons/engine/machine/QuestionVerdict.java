// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

import java.util.Optional;
import sandstore.lab.card.Card;

/**
 * The grade of a question, ready to be shown.
 *
 * @param screen from 0
 * @param question its id
 * @param answer the learner's answer, in its stored form; empty if the question was skipped
 * @param offPlan whether a slip may have changed the outcome; it then counts as no grade
 * @param checked the picture of the linearizability checker, in Markdown; mostly empty
 */
public record QuestionVerdict(
    int screen,
    String question,
    Optional<String> answer,
    String right,
    boolean offPlan,
    Card card,
    String checked) {}
