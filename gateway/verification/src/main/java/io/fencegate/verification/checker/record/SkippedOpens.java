package io.fencegate.verification.checker.record;

import io.fencegate.core.grant.Token;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.history.Event;
import java.util.HashMap;
import java.util.Map;

/**
 * S3 for a lock that is delivered without an open: from then on, no lower token writes or trims. That holds until the
 * sequencer loses its log, after which it may issue any token again. One thread.
 */
public final class SkippedOpens implements Checker {
    private final Map<String, Event> highest = new HashMap<>();
    private final Findings findings;
    private boolean hasIssued;
    private boolean isLogLost;

    public SkippedOpens(final Findings findings) {
        this.findings = findings;
    }

    @Override
    public void onObserved(final Event event, final long index) {
        switch (event.kind()) {
            case ISSUED -> hasIssued = true;
            case LIFE_BEGAN -> isLogLost = hasIssued;
            case OPEN_SKIPPED ->
                highest.merge(event.resource(), event, (old, next) -> next.token() > old.token() ? next : old);
            case APPENDED, TRIMMED -> onWritten(event, highest.get(event.resource()));
            default -> {
                // It neither delivers a lock nor changes a resource.
            }
        }
    }

    private void onWritten(final Event write, final Event delivery) {
        if (delivery != null && !isLogLost) {
            findings.check(
                    Property.S3,
                    write.token() >= delivery.token(),
                    () -> "an earlier holder wrote after a lock was delivered without an open: resource="
                            + write.resource() + " token=" + Token.describe(write.token()),
                    delivery,
                    write);
        }
    }
}
