package io.fencegate.core.lease;

import io.fencegate.core.access.Principal;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.Label;
import java.util.function.ObjLongConsumer;

/**
 * The label and principal of each client that a {@link LeaseTable} knows. Labels never affect a verdict.
 *
 * <p>An acquire replaces its client's label. Other commands only supply a missing one, because any process that has a
 * ticket sends them under the holder's client ID. An empty label replaces nothing.
 *
 * <p>Not thread-safe.
 */
public final class Holders {
    private final ResponseCache clients;

    Holders(final ResponseCache clients) {
        this.clients = clients;
    }

    /** Applies the label of a new command, and returns its client. */
    static ClientEntry labelled(final ClientEntry client, final CachedCommandKind kind, final Label label) {
        if (!label.isEmpty()
                && (kind == CachedCommandKind.ACQUIRE || client.label().isEmpty())) {
            client.label(label);
        }
        return client;
    }

    /** Returns a client's label, which is empty if the client is unknown. */
    public Label labelOf(final long clientId) {
        final ClientEntry client = clients.find(clientId);
        return client == null ? Label.NONE : client.label();
    }

    /** Returns a client's principal, which is anonymous if the client is unknown. */
    public Principal principalOf(final long clientId) {
        final ClientEntry client = clients.find(clientId);
        return client == null ? Principal.ANONYMOUS : client.principal();
    }

    /** Returns whether a client is in any queue. */
    public boolean isWaiting(final long clientId) {
        final ClientEntry client = clients.find(clientId);
        return client != null && client.isWaiting();
    }

    /** Visits each label with its client ID, in the same order on every node. */
    public void forEachLabel(final ObjLongConsumer<Label> visitor) {
        clients.forEach(client -> {
            if (!client.label().isEmpty()) {
                visitor.accept(client.label(), client.id());
            }
        });
    }

    /** Restores a label from a snapshot, or throws {@link IllegalStateException} if its client is not in it. */
    public void restore(final long clientId, final Label label) {
        final ClientEntry client = clients.find(clientId);
        if (client == null) {
            throw new IllegalStateException("the snapshot is inconsistent: label without its client: " + clientId);
        }
        client.label(label);
    }

    /** Drops all labels. */
    public void clearLabels() {
        clients.forEach(client -> client.label(Label.NONE));
    }
}
