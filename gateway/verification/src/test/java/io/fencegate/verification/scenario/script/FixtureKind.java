package io.fencegate.verification.scenario.script;

import java.util.Locale;

/** The fixtures on which a scenario can run. */
public enum FixtureKind {
    /** The lease table and the fence table, put together directly. */
    DIRECT,
    /** The simulator: the shipped state machines over a network, clocks and disks that are made up. */
    SIMULATOR,
    /** A sequencer, a gateway and clients that run. */
    REAL;

    /** As scenarios write it. @return its name in small letters */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
