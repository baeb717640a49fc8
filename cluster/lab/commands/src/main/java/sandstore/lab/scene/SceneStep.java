package sandstore.lab.scene;

import java.util.function.BiConsumer;

/**
 * One act of a scene.
 *
 * @param name its name in the paper, for example {@code a}
 * @param after the act that must come just before it; empty for the first act
 * @param script writes its commands and claims
 * @param description what happens and why, in one sentence
 */
record SceneStep(
    String name, String after, BiConsumer<SceneContext, ActScript> script, String description) {}
