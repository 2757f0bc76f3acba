package io.fencegate.verification.scenario.script;

import java.util.Locale;

/** Where a scenario can be played. Immutable; any thread. */
public enum FixtureKind {
    /** The lease table and the fence table, put together directly. */
    DIRECT,
    /** The simulated world: the shipped state machines over a network, clocks and disks that are made up. */
    SIMULATOR,
    /** A sequencer, a gateway and clients that run. */
    REAL;

    /** As scenarios write it. @return its name in small letters */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
