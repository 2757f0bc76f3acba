package io.fencegate.replica.transfer;

import io.fencegate.replica.state.LogPoint;

/** An open journal that peers may copy while it is being written. Any thread. */
public interface Donor {
    /** {@return the position of the last record} */
    long position();

    /** {@return the generation of the last record} */
    long generation();

    /** {@return the locator of the last complete record} */
    long lastLocator();

    /** {@return the last record once a resize has retired the log, and else {@link LogPoint#NONE}} */
    default LogPoint retiredEnd() {
        return LogPoint.NONE;
    }
}
