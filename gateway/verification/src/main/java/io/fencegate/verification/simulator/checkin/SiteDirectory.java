package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Objection;
import io.fencegate.verification.simulator.disk.SimulatedDisk;
import java.util.HashSet;
import java.util.Set;

/** A gateway's directory or a snapshot of it, with what the checker knows of its past. One thread. */
public final class SiteDirectory {
    final SimulatedDisk disk;

    /** The highest token floor that an operator has given its journal. */
    long floor;

    CheckInState state = CheckInState.initial(0);

    /** Whether a restore has yet to get its floor. */
    boolean needsFloor;

    /** For the checker: the fences that a gateway has acknowledged on it. */
    final Set<AcknowledgedFence> fences = new HashSet<>();

    /** For the checker: the fences whose absence could not be detected when it was accepted. */
    final Set<AcknowledgedFence> waived = new HashSet<>();

    /** For the checker: a refusal that only an operator may end, or null. */
    Objection refusedAs;

    /** Creates a directory that has never checked in. */
    public SiteDirectory(final SimulatedDisk disk) {
        this.disk = disk;
    }

    /** Returns an exact copy. */
    public SiteDirectory snapshot() {
        final SiteDirectory copy = restored();
        copy.state = state;
        copy.needsFloor = needsFloor;
        copy.refusedAs = refusedAs;
        return copy;
    }

    /** Returns what {@code restore} makes of a backup of it, which lacks the check-in state. */
    public SiteDirectory restored() {
        final SiteDirectory copy = new SiteDirectory(disk.snapshot());
        copy.floor = floor;
        copy.needsFloor = true;
        copy.fences.addAll(fences);
        copy.waived.addAll(waived);
        return copy;
    }
}
