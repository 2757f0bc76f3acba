package io.fencegate.assembly.control;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.link.WrongKeyException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests to the control ports of hosts, each of which is named as {@code host:port} with its first port.
 *
 * <p>Thread-safe.
 */
public final class ControlClient {
    private static final int CONNECT_TIMEOUT_MS = 2000;

    /** A host sends a byte every second while it works. */
    private static final int SILENCE_MAX_MS = 10_000;

    /** Also bounds a name lookup. */
    private static final int STATE_TIMEOUT_MS = 3000;

    private final SealKey.Source keys;
    private final Sealing sealing;
    private final String secretFile;

    /** Creates a host's client. Its live keys are read for each request. */
    public ControlClient(final SealKey.Source keys, final Sealing sealing) {
        this(keys, sealing, "");
    }

    /**
     * Creates a client with the given keys.
     *
     * @param secretFile the fingerprint of the file that has the keys, or empty if that is a key file
     */
    public ControlClient(final SealKey.Source keys, final Sealing sealing, final String secretFile) {
        this.keys = keys;
        this.sealing = sealing;
        this.secretFile = secretFile;
    }

    /**
     * Creates a command's client, which also reaches hosts of 0.5.0. Those prove a key too, and no sealed host gives
     * that kind of proof.
     *
     * @param secretFile the fingerprint of the file, or empty if it is a key file
     */
    public static ControlClient ofCommand(final SealKeyFile file, final String secretFile) {
        final List<SealKey> live = file.live();
        return new ControlClient(
                () -> live, new ControlSealing(StoredSealing.fixed(live, Sealing.State.PENDING), file), secretFile);
    }

    /** Returns false if the caller is a command whose secret file differs from a host's. */
    public boolean hasSecretFileOf(final HostState host) {
        return host.secrets().startsWith(secretFile);
    }

    /**
     * Sends a request, and waits for as long as the host works on it.
     *
     * @throws AssemblyException UNREACHABLE without a response; INVALID if the host has another secret; or as the host
     *     says
     */
    public Message call(final String host, final Request request, final Message message) {
        final HostPort first = HostPort.parse("a host", host, 0);
        final int port = first.port() + Connection.PORT_OFFSET;
        try (Link link = new Link(sealing)) {
            link.connect(
                    InetSocketAddress.createUnresolved(first.host(), port),
                    Connection.purposeOf(request),
                    CONNECT_TIMEOUT_MS,
                    SILENCE_MAX_MS);
            final Connection connection = Connection.of(link, keys, false);
            connection.out.writeUTF(request.name());
            message.write(connection.out);
            boolean isDone = false;
            while (!isDone) {
                isDone = connection.in.readBoolean();
            }
            return checked(host, Message.read(connection.in));
        } catch (final WrongKeyException e) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    host + " has a different secret file, or has retired the keys or the operator's secret of this"
                            + " one; check --secret");
        } catch (final IOException e) {
            throw new AssemblyException(
                    FailureKind.UNREACHABLE,
                    host + " does not respond: tcp=" + first.host() + ":" + port + " reason=" + e
                            + "; check that this release of fencegate server runs there, and that the port is open");
        }
    }

    /** Sends a request on a thread of its own. */
    public CompletableFuture<Message> start(final String host, final Request request, final Message message) {
        return CompletableFuture.supplyAsync(() -> call(host, request, message), task -> {
            final Thread thread = new Thread(task, "control-request");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Waits for a request of {@link #start}, and throws as {@link #call} does. */
    public static Message await(final CompletableFuture<Message> response) {
        try {
            return response.join();
        } catch (final CompletionException failed) {
            throw failed.getCause() instanceof AssemblyException cause ? cause : failed;
        }
    }

    /**
     * Returns a host's state.
     *
     * @throws AssemblyException as {@link #call} does
     */
    public HostState stateOf(final String host) {
        return HostState.of(call(host, Request.STATE, Message.EMPTY));
    }

    /** Returns the states of those hosts that respond within three seconds, in the given order. */
    public Map<String, HostState> statesOf(final Collection<String> hosts) {
        final List<String> distinct = hosts.stream().distinct().toList();
        final List<CompletableFuture<HostState>> responses = distinct.stream()
                .map(host -> start(host, Request.STATE, Message.EMPTY)
                        .thenApply(HostState::of)
                        .orTimeout(STATE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .exceptionally(down -> null))
                .toList();
        final Map<String, HostState> states = new LinkedHashMap<>();
        for (int i = 0; i < distinct.size(); i++) {
            final HostState state = responses.get(i).join();
            if (state != null) {
                states.put(distinct.get(i), state);
            }
        }
        return states;
    }

    private static Message checked(final String host, final Message response) {
        if (response.text(Connection.ERROR).isEmpty()) {
            return response;
        }
        throw new AssemblyException(
                Connection.kindOf(response.text(Connection.FAILURE_KIND)),
                host + " " + response.text(Connection.ERROR));
    }
}
