package io.fencegate.core.checkin;

import io.fencegate.core.registry.JournalEntry;

/** The result of comparing a server's directory with the registry. */
public sealed interface Decision {
    /**
     * The journal may serve.
     *
     * @param journal as it is to be registered
     * @param state to continue from
     * @param replaces whether it takes the place of the registered journal
     * @param needsSilence whether it must first see that no other copy is serving
     */
    record Accepted(JournalEntry journal, CheckInState state, boolean replaces, boolean needsSilence)
            implements Decision {}

    /**
     * The journal must not serve.
     *
     * @param refusal the reason
     */
    record Refused(Refusal refusal) implements Decision {}
}
