package io.fencegate.assembly.change;

import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives one host's slot to an empty host at another address, while the others serve. They first stop sending to the old
 * host, and the new one then joins like a member that has lost its disk. {@code Replace.tla} models this.
 *
 * <p>One thread. Methods throw {@link AssemblyException}.
 */
public final class Replacement {
    private final ControlClient client;
    private final Consumer<String> progress;

    /** {@code progress} receives a line as each step begins. */
    public Replacement(final ControlClient client, final Consumer<String> progress) {
        this.client = client;
        this.progress = progress;
    }

    /**
     * Replaces a host, or finishes doing so, and waits until the new one is ready.
     *
     * @param known further hosts of the cluster
     * @return the new list
     */
    public HostList run(final String oldHost, final String newHost, final List<String> known) {
        final Survey survey = Survey.of(
                client,
                Stream.concat(Stream.of(newHost, oldHost), known.stream()).toList());
        survey.requireCurrentSecretFile(client);
        final HostList current = survey.current();
        final int slot = slotOf(current, oldHost, newHost);
        if (current.members().size() == 1) {
            return new Resize(client, progress).run(List.of(newHost), List.of(oldHost));
        }
        if (survey.unfinished().isPresent()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "a resize is unfinished; first run: fencegate server resize "
                            + survey.unfinished().get().membersText());
        }
        final List<String> others = current.members().stream()
                .filter(host -> !host.equals(current.members().get(slot)))
                .toList();
        final boolean hasBegun = current.slotOf(newHost) == slot
                && others.stream()
                        .allMatch(host ->
                                current.follows(survey.require(client, host).list()));
        final HostList next = hasBegun ? current : decide(survey, slot, newHost, others);
        final Message message = Message.EMPTY.with(next);

        // In order, so that of two commands the second is refused before it has changed anything.
        progress.accept("step switch: members=" + next.membersText());
        others.forEach(host -> client.call(host, Request.FOLLOW, message));

        progress.accept("step stop: " + oldHost + " leaves the cluster, now or when it returns");
        final List<String> reachable =
                Stream.of(oldHost).filter(survey.states()::containsKey).toList();
        new Responses(client, reachable, Request.FOLLOW, host -> message).awaitQuietly();

        progress.accept("step join: " + newHost + " copies the data");
        client.call(newHost, Request.FOLLOW, message);
        Survey.awaitReady(client, next, List.of(newHost));
        return next;
    }

    private static int slotOf(final HostList current, final String oldHost, final String newHost) {
        final int oldSlot = current.slotOf(oldHost);
        final int newSlot = current.slotOf(newHost);
        if (oldSlot >= 0 && oldSlot == newSlot) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "both are the same host; under its old name it needs no command, only an empty directory");
        }
        if (oldSlot >= 0 == newSlot >= 0) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    (oldSlot < 0 ? oldHost + " is no host of the cluster" : newHost + " is in the cluster already")
                            + ": members=" + current.membersText());
        }
        return Math.max(oldSlot, newSlot);
    }

    private HostList decide(final Survey survey, final int slot, final String newHost, final List<String> others) {
        survey.requireEmpty(client, newHost);
        final List<String> missing =
                others.stream().filter(host -> !survey.ready().contains(host)).toList();
        if (!missing.isEmpty()) {
            throw new AssemblyException(
                    FailureKind.UNREACHABLE,
                    "every other host must be ready, so nothing was changed: notReady=" + String.join(",", missing)
                            + ". To replace several hosts at once, use server resize");
        }
        survey.requireUpgraded();
        survey.requireSameSecrets(client, newHost);
        survey.requireUsableProxy(client, newHost);
        final HostList next =
                survey.current().replacing(slot, newHost, survey.current().version() + 1);
        survey.requireSomeProxy(client, next.members());
        for (final String host : others) {
            final HostList own = survey.states().get(host).list();
            if (!next.follows(own)) {
                throw new AssemblyException(
                        FailureKind.REFUSED,
                        host + " has another list, so nothing was changed: members=" + own.membersText()
                                + "; give every host the same --members, or use server resize");
            }
        }
        return next;
    }
}
