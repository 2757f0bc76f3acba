package io.fencegate.client.semaphore;

import io.fencegate.client.query.LeaseQuery;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the numbers of permits that a semaphore's holders have claimed, in ascending order. */
public final class ClaimsQuery implements LeaseQuery<List<Integer>> {
    private static final Pattern CLAIM = Pattern.compile("([0-9a-f]{3})[0-9a-f]{3}");

    private final SortedSet<Integer> numbers = new TreeSet<>();
    private final String prefix;
    private String after = "";

    public ClaimsQuery(final String semaphore) {
        prefix = SemaphoreNames.claimsOf(semaphore);
    }

    @Override
    public String name() {
        return prefix;
    }

    @Override
    public LeaseCommand command(final long clientId, final long requestId) {
        return LeaseCommand.list(clientId, requestId, prefix, after);
    }

    @Override
    public boolean continuesAfter(final LeaseResponse response) {
        after = response.pageLast();
        for (final HeldLease lease : response.page()) {
            final Matcher claim = CLAIM.matcher(lease.resource().substring(prefix.length()));
            if (claim.matches() && Integer.parseInt(claim.group(1), 16) <= SemaphoreNames.PERMITS_MAX) {
                numbers.add(Integer.valueOf(claim.group(1), 16));
                if (lease.resource().equals(after)) {
                    // This skips the other claims of that number, because g sorts after the hexadecimal digits.
                    after = prefix + claim.group(1) + "g";
                }
            }
        }
        return after != null;
    }

    @Override
    public List<Integer> result(final LeaseResponse last) {
        if (last.verdict() != null) {
            throw Refusals.of(prefix, 0, last);
        }
        return List.copyOf(numbers);
    }
}
