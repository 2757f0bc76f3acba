package io.fencegate.verification.simulator.client;

import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.Connection;
import io.fencegate.verification.simulator.gateway.Reply;
import io.fencegate.verification.simulator.gateway.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client without a lease. It opens with forged or stolen seals, and replays requests that it has overheard. One
 * thread.
 */
public final class Intruder extends Actor {
    private static final long LOWEST_TOKEN = 1;
    private static final int UNOPENED_WRITES = 8;

    private final ClientContext context;
    private final SeededRandom random;
    private final long clientId;
    private final List<Request> unsent = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GrantedDecoder granted = new GrantedDecoder();
    private Connection connection;
    private boolean isLurking;
    private boolean isWelcome;
    private long helloClientId;
    private int member;

    /** Creates an idle intruder. */
    public Intruder(final ClientContext context, final SeededRandom random) {
        super("stranger", context.scheduler());
        this.context = context;
        this.random = random;
        this.clientId = random.bits() | 1;
    }

    /** Opens with a forged grant. {@code known} is a real grant that it has seen, or null. */
    public void forge(final String resource, final Grant known) {
        context.counters().count(FaultKind.FORGED_OPEN);
        final long token = known == null ? random.between(1, 1L << 42) : known.token() + random.below(3);
        final boolean isStolen = known != null && random.once(50);
        hello(isStolen ? clientId : random.bits());
        final long holder = isStolen || known == null ? clientId : known.clientId();
        unsent.add(Request.open(connection, 2, holder, resource, token, isStolen ? known.seal() : random.bits()));
        wake(0);
    }

    /** Sends writes under the lowest token, without an open. Their refusals make the journal grow. */
    public void writeWithoutOpen() {
        hello(clientId);
        for (int sequence = 1; sequence <= UNOPENED_WRITES; sequence++) {
            unsent.add(Request.write(connection, clientId, 0, LOWEST_TOKEN, sequence, 0, new byte[0]));
        }
    }

    /** Waits for the next grant that it overhears, to open with its seal before its holder does. */
    public void lurk() {
        hello(clientId);
        isLurking = true;
    }

    /** Receives an encoded response of the sequencer, before the client that it is meant for. */
    public void overhear(final byte[] message) {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        header.wrap(buffer, 0);
        if (!isLurking || !isWelcome || header.templateId() != GrantedDecoder.TEMPLATE_ID) {
            return;
        }
        isLurking = false;
        context.counters().count(FaultKind.FORGED_OPEN);
        granted.wrapAndApplyHeader(buffer, 0, header);
        final long token = granted.token();
        final long seal = granted.seal();
        final String resource = granted.resource();
        connection.requests().send(Request.open(connection, 2, clientId, resource, token, seal));
    }

    /** Replays a random suffix of the overheard requests, in order. */
    public void replay(final List<Request> overheard) {
        if (overheard.isEmpty()) {
            return;
        }
        final int first = random.below(overheard.size());
        hello(overheard.get(first).clientId());
        final List<Request> parts = new ArrayList<>();
        for (final Request request : overheard.subList(first, overheard.size())) {
            if (isPartOfBatch(request)) {
                if (mayMixBatches(parts, request)) {
                    continue;
                }
                parts.add(request);
            }
            if (request.kind().isAppending()) {
                context.counters().count(FaultKind.REPLAYED);
                unsent.add(request.over(connection));
            }
        }
        wake(0);
    }

    private static boolean isPartOfBatch(final Request request) {
        return request.kind() == Request.Kind.APPEND && request.log().count() > GatewayPort.PART_COUNT_MAX;
    }

    /**
     * A client may reuse a refused batch's sequences in a new session. Parts of both batches in one session would form a
     * third, which is valid but has no caller that the checkers know.
     */
    private static boolean mayMixBatches(final List<Request> earlierParts, final Request part) {
        final List<Request> ofOtherSessions = earlierParts.stream()
                .filter(earlier -> earlier.connection() != part.connection())
                .filter(earlier -> earlier.token() == part.token() && earlier.sequence() == part.sequence())
                .toList();
        return !ofOtherSessions.isEmpty()
                && ofOtherSessions.stream().noneMatch(earlier -> Arrays.equals(earlier.payload(), part.payload()));
    }

    private void hello(final long asClient) {
        unsent.clear();
        isLurking = false;
        isWelcome = false;
        helloClientId = asClient;
        connect(0);
    }

    private void connect(final int toMember) {
        member = toMember;
        connection = new Connection(context.network(), this, context.gateways().get(member));
        connection.requests().send(Request.of(Request.Kind.HELLO, connection, helloClientId));
        unsent.replaceAll(request -> request.over(connection));
    }

    @Override
    protected void onStart() {
        // It waits for an occasion.
    }

    @Override
    protected void onKilled() {
        unsent.clear();
    }

    @Override
    protected void turn() {
        Object message = take();
        while (message != null) {
            if (message instanceof Reply reply && reply.connection() == connection) {
                onReply(reply);
            }
            message = take();
        }
    }

    private void onReply(final Reply reply) {
        if (reply.kind() == ResponseKind.WELCOME) {
            isWelcome = true;
            unsent.forEach(connection.requests()::send);
            unsent.clear();
        } else if (!isWelcome && member + 1 < context.gateways().size()) {
            connect(member + 1);
        }
    }
}
