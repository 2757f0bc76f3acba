package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.registry.Standing;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.gateway.Request;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that a journal whose sequencer was lost with it refuses every earlier ticket, and so do its successors. It tries
 * the tickets on the gateway's sealer, so no old holder has to come back.
 *
 * <p>One thread.
 */
final class EarlierTickets {
    private final Set<Grant> presented = new LinkedHashSet<>();
    private final Map<Long, List<Grant>> endedByFloor = new HashMap<>();
    private final Findings findings;

    EarlierTickets(final Findings findings) {
        this.findings = findings;
    }

    /** Remembers the sealed tickets among a gateway's latest requests. */
    void overhear(final List<Request> requests) {
        for (final Request request : requests) {
            if (request.seal() != 0) {
                presented.add(new Grant(request.resource(), request.token(), request.clientId(), 1, request.seal()));
            }
        }
    }

    /** {@code standing} is what the sequencer knew when the floor was chosen. */
    void onFloor(final Standing standing, final long floor) {
        endedByFloor.put(
                floor,
                standing.known() == null
                        ? List.copyOf(presented)
                        : endedBy(standing.known().floor()));
    }

    /** Called when a gateway with this floor and sealer serves. */
    void check(final long floor, final Sealer sealer) {
        for (final Grant ticket : endedBy(floor)) {
            final UnsafeBuffer name = new UnsafeBuffer(ticket.resource().getBytes(StandardCharsets.UTF_8));
            findings.check(
                    Property.S3,
                    ticket.token() < floor
                            || !sealer.verifies(
                                    ticket.seal(), ticket.token(), ticket.clientId(), name, 0, name.capacity()),
                    () -> "a ticket from before a restore is valid: resource=" + ticket.resource() + " token="
                            + Token.describe(ticket.token()) + " floor=" + Token.describe(floor));
        }
    }

    private List<Grant> endedBy(final long floor) {
        return endedByFloor.getOrDefault(floor, List.of());
    }
}
