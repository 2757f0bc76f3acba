package io.fencegate.core.checkin;

/** What the next check-in may do, although the directory does not match the registry. The names are stored. */
public enum Intent {
    /** Nothing. */
    NONE,
    /** Continue the registered journal: the operator has passed {@code --floor 0}, and no fence is known to be lost. */
    INTACT,
    /** Take over the member's stamp: it copies its data from the others before it votes. */
    RESEED,
    /** Replace a journal with a lower floor: {@code init} has run. */
    REPLACE,
    /** Stay out of the registry: the gateway shares the sequencer with another one that has the same names. */
    INDEPENDENT
}
