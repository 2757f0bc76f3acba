package io.fencegate.verification.network.resilience;

import static io.fencegate.verification.network.resilience.Outcome.IN_DOUBT;
import static io.fencegate.verification.network.resilience.Outcome.LEASE_LOST;
import static io.fencegate.verification.network.resilience.Outcome.RESUMED;
import static io.fencegate.verification.network.resilience.Outcome.TIMED_OUT;
import static io.fencegate.verification.network.resilience.Outcome.WENT_BACK;

import java.util.List;
import java.util.function.Consumer;

/**
 * A fault, and how the client must come out of it.
 *
 * @param number its number for {@code --fault}
 * @param title its description
 * @param expected the required outcome
 * @param body injects it, and waits until the client has resumed or reported a failure
 */
record RecoveryFault(int number, String title, Outcome expected, Consumer<Scenario> body) {
    /** Every fault, in the order of a run. */
    static final List<RecoveryFault> ALL = List.of(
            new RecoveryFault(
                    1, "client stopped past its lease, another one writes", LEASE_LOST, ClientFaults::pausePastLease),
            new RecoveryFault(
                    2, "client stopped past Aeron's client liveness timeout", RESUMED, ClientFaults::pausePastLiveness),
            new RecoveryFault(
                    3, "client stopped past the driver timeout", RESUMED, ClientFaults::pausePastDriverTimeout),
            new RecoveryFault(4, "client's media driver killed -9, restarted", RESUMED, ClientFaults::killDriver),
            new RecoveryFault(5, "gateway killed -9, restarted", RESUMED, ServerFaults::killGateway),
            new RecoveryFault(6, "sequencer's leader stopped, continued", RESUMED, ServerFaults::pauseLeader),
            new RecoveryFault(7, "sequencer's leader killed -9, restarted", RESUMED, ServerFaults::killLeader),
            new RecoveryFault(8, "whole sequencer killed -9, restarted", RESUMED, ServerFaults::killSequencer),
            new RecoveryFault(9, "network gone between the client and everything", RESUMED, ClientFaults::disconnect),
            new RecoveryFault(
                    10, "client's media driver stopped past the driver timeout", RESUMED, ClientFaults::pauseDriver),
            new RecoveryFault(
                    11,
                    "writes under way in a killed gateway, another holder opens first",
                    IN_DOUBT,
                    ServerFaults::killGatewayAndRevoke),
            new RecoveryFault(
                    12,
                    "gateway killed -9, not restarted while the client waits for its writes",
                    TIMED_OUT,
                    ServerFaults::loseGateway),
            new RecoveryFault(13, "gateway's journal replaced by an empty one", WENT_BACK, ServerFaults::emptyJournal),
            new RecoveryFault(
                    14, "gateway's journal replaced by an older copy", WENT_BACK, ServerFaults::restoreJournal));

    @Override
    public String toString() {
        return number + " " + title;
    }
}
