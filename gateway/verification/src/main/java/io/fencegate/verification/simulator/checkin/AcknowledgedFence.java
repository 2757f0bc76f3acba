package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.grant.Token;

/**
 * An open that a gateway has acknowledged. Immutable.
 *
 * @param resource that was opened
 * @param token of the open
 * @param journalFloor the operator's floor of that gateway's journal
 */
record AcknowledgedFence(String resource, long token, long journalFloor) {
    @Override
    public String toString() {
        return "resource=" + resource + " token=" + Token.describe(token);
    }
}
