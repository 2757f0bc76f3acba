package io.fencegate.client.session.engine;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseSession;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Shows a client's commands to the machines that keep a shared lease, since a command from another handle may end or
 * shorten that lease.
 */
final class CommandObservers implements LeaseSession.Listener {
    private static final int RECENT_MAX = 256;

    private final Map<String, List<LeaseMachine>> byResource = new HashMap<>();
    private final Queue<LeaseCommand> recent = new ArrayDeque<>(RECENT_MAX);

    /** Also replays the commands since the grant, because the lease may have been released already. */
    void add(final LeaseMachine machine, final List<LeaseCommand> inFlight) {
        for (final LeaseCommand command : recent) {
            if (!command.isInFlight()
                    && command.pace().isSent()
                    && command.pace().firstSentNs() - machine.firstSentNs() > 0) {
                machine.observe(command);
            }
        }
        inFlight.forEach(machine::observe);
        byResource
                .computeIfAbsent(machine.resource(), name -> new ArrayList<>())
                .add(machine);
    }

    void remove(final LeaseMachine machine) {
        final List<LeaseMachine> machines = byResource.get(machine.resource());
        if (machines != null && machines.remove(machine) && machines.isEmpty()) {
            byResource.remove(machine.resource());
        }
    }

    @Override
    public void onStarted(final LeaseCommand command) {
        if (recent.size() == RECENT_MAX) {
            recent.remove();
        }
        recent.add(command);
        final List<LeaseMachine> machines = byResource.getOrDefault(command.resource(), List.of());
        for (int i = 0; i < machines.size(); i++) {
            machines.get(i).observe(command);
        }
    }

    @Override
    public void onEnded(final LeaseCommand command) {
        final List<LeaseMachine> machines = byResource.getOrDefault(command.resource(), List.of());
        for (int i = 0; i < machines.size(); i++) {
            machines.get(i).wake();
        }
    }
}
