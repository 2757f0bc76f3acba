package io.fencegate.verification.scenario.real;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.Receipt;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Call;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** Uses the client library, which counts sequences and reconnects by itself. */
final class LibraryClient implements GatewayClient {
    private record Place(String resource, long token) {}

    private final FencegateClient client;
    private final Map<Place, FencedWriter> writers = new HashMap<>();

    LibraryClient(final FencegateClient client) {
        this.client = client;
    }

    @Override
    public Response open(final Grant grant) {
        final Place place = new Place(grant.resource(), grant.token());
        return ask(() -> {
            CloseHelper.close(writers.remove(place));
            final FencedWriter writer = client.open(grant);
            writers.put(place, writer);
            final Opened opened = writer.opened();
            return Response.of(Verdict.OPENED)
                    .field("sequence", opened.sequenceLast())
                    .token("lastToken", opened.lastToken())
                    .field("lastSequence", opened.lastSequence())
                    .record(opened.lastGeneration(), opened.lastPosition())
                    .runningCrc(opened.runningCrc());
        });
    }

    @Override
    public Response write(final Call call) {
        final FencedWriter writer = writerOf(call);
        return ask(() -> {
            final Receipt receipt = writer.write(call.payload().getBytes(StandardCharsets.UTF_8));
            if (receipt.sequence() != call.sequence()) {
                throw new IllegalStateException("the library counts otherwise: call=" + call + " receipt=" + receipt);
            }
            return Response.of(receipt.verdict()).record(receipt.generation(), receipt.position());
        });
    }

    private FencedWriter writerOf(final Call call) {
        final FencedWriter writer = writers.get(new Place(call.resource(), call.token()));
        if (writer == null) {
            throw new IllegalStateException("the library knows the handles of what it has opened: call=" + call);
        }
        return writer;
    }

    @Override
    public Response read(final Call call) {
        return ask(() -> {
            final LastRecord last =
                    call.kind() == Call.Kind.READ_BY_HANDLE ? writerOf(call).read() : client.read(call.resource());
            return Response.of(Verdict.FOUND)
                    .token("token", last.token())
                    .field("sequence", last.sequence())
                    .field("payload", new String(last.payload(), StandardCharsets.UTF_8))
                    .record(last.generation(), last.position());
        });
    }

    @Override
    public void onGatewayStopped() {
        // The library finds out.
    }

    @Override
    public void close() {
        CloseHelper.closeAll(writers.values());
    }

    private static Response ask(final Supplier<Response> question) {
        try {
            return question.get();
        } catch (final StaleTokenException stale) {
            return Response.of(stale.verdict())
                    .token("fence", stale.fenceToken())
                    .client("fenceHolder", stale.fenceClientId());
        } catch (final RefusedException refused) {
            return Response.of(refused.verdict());
        } catch (final NotReachableException unreachable) {
            return Response.of(Response.UNANSWERED);
        }
    }
}
