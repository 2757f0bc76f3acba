package io.fencegate.verification.scenario.script;

import java.util.Map;

/**
 * One parsed step of a scenario.
 *
 * <p>Immutable; any thread.
 *
 * @param place file, line number and text, for messages
 * @param mode how the step goes
 * @param call what is asked, or null
 * @param action what happens, or null
 * @param actor who asks, or to whom it happens, or empty
 * @param other another actor, or empty
 * @param resource named here or before
 * @param values by their names: token, ttl, wait, sequence, payload
 * @param expected the word of the answer, or what the journal holds; null where nobody answers
 * @param fields that the answer is to tell, by their names
 */
public record Step(
        String place,
        Mode mode,
        Call.Kind call,
        Action.Kind action,
        String actor,
        String other,
        String resource,
        Map<String, String> values,
        String expected,
        Map<String, String> fields) {
    /** How a step is executed. */
    public enum Mode {
        /** Asked and answered. */
        ASK,
        /** Asked, and held back on the way. */
        HOLD_BACK,
        /** What was held back arrives, and is answered. */
        DELIVER,
        /** An open is sent and read by the gateway; the scenario goes on without its answer. */
        SEND,
        /** The answer to the open that was sent comes. */
        HEAR,
        /** Asked and done, and the answer is lost on the way. */
        LOSE_ANSWER,
        /** It just happens. */
        HAPPEN,
        /** Over: what the journal holds. */
        JOURNAL
    }
}
