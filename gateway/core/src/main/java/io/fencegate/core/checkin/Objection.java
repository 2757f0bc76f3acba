package io.fencegate.core.checkin;

/** Why a journal must not serve. The names are stored, and are verdicts of the commands. */
public enum Objection {
    /** The journal has reported progress that this directory lacks. */
    ROLLED_BACK,
    /** The partition has another journal. */
    TAKEN,
    /** A journal with another partition count has some of the same names. */
    OVERLAP,
    /** Another copy of the journal is serving. */
    IN_USE,
    /** The journal would replace the registered one, which only {@code init} may decide. */
    UNREGISTERED,
    /** The journal lacks fences that its token floor does not cover. */
    FLOOR_TOO_LOW;

    /** {@return whether the objection rests on another journal alone, and so ends if an operator forgets that} */
    boolean isAboutAnother() {
        return this != ROLLED_BACK && this != FLOOR_TOO_LOW;
    }
}
