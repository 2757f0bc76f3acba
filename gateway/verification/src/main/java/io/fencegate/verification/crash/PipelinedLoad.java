package io.fencegate.verification.crash;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriterConfig;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.Replicas;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.FinalCheck;
import io.fencegate.verification.harness.client.GrantIssuer;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.harness.client.Payload;
import io.fencegate.verification.harness.client.RecordedWriter;
import io.fencegate.verification.harness.deployment.GatewayHost;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.JournalEvents;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Two clients that write to one journal of a single gateway with thousands of writes in flight, and take resources from
 * each other on demand. It seals their grants itself, so no sequencer is needed. Not thread-safe.
 */
public final class PipelinedLoad implements AutoCloseable {
    /** The number of resources. */
    static final int RESOURCES = 4;

    private static final int HOLDERS = 2;
    private static final int OFFER_LIMIT = 128;
    private static final long CALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long ATTEMPT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final HistoryRecorder recorder = new HistoryRecorder();
    private final List<FencegateClient> holders = new ArrayList<>();
    private final List<RecordedWriter> writers = new ArrayList<>();
    private final int[] turns = new int[RESOURCES];
    private final GatewayHost host;
    private final GrantIssuer issuer;
    private final Payload payload;
    private long serial;
    private long tokenLast;

    /** Connects the holders. The first opens the resources when a gateway serves. */
    public PipelinedLoad(final GatewayHost host, final WriterConfig writer, final Payload payload) {
        this.host = host;
        this.payload = payload;
        issuer = new GrantIssuer(host.deployment().keyFile());
        final ClientConfig config = ClientConfig.of(host.aeronDirectory())
                .withGateway("aeron:ipc")
                .withTimeouts(CALL_TIMEOUT_NS, ATTEMPT_TIMEOUT_NS, CALL_TIMEOUT_NS)
                .withReconnect(PAUSE_FIRST_NS, PAUSE_LONGEST_NS)
                .withWriter(writer);
        for (int holder = 0; holder < HOLDERS; holder++) {
            holders.add(FencegateClient.connect(config.withClientId(holder + 1L)));
        }
        IntStream.range(0, RESOURCES).forEach(this::takeOver);
    }

    /** Grants a resource to the other holder, which opens it. The previous one does not know, and writes on. */
    RecordedWriter takeOver(final int resource) {
        final FencegateClient holder = holders.get(turns[resource]++ % HOLDERS);
        final String actor = "holder" + holder.clientId();
        final Grant grant = issuer.grant("promise/" + resource, ++serial, holder.clientId());
        final HistoryRecorder.Call call =
                recorder.call(recorder.event(System.nanoTime(), actor, EventKind.ACQUIRE_CALLED)
                        .resource(grant.resource())
                        .clientId(grant.clientId()));
        recorder.add(recorder.end(call, EventKind.ACQUIRE_ENDED)
                .word(LeaseVerdict.GRANTED)
                .token(grant.token()));
        tokenLast = grant.token();
        writers.add(new RecordedWriter(recorder, actor, holder, grant, payload));
        return writers.getLast();
    }

    /** Receives outcomes, offers what there is room for, and returns the work done. */
    public int write() {
        final int work = poll();
        writers.forEach(RecordedWriter::requireRunningOrFenced);
        return work
                + writers.stream().mapToInt(writer -> writer.offer(OFFER_LIMIT)).sum();
    }

    /** Receives outcomes, and returns the work done. */
    int poll() {
        return holders.stream().mapToInt(FencegateClient::poll).sum()
                + writers.stream().mapToInt(RecordedWriter::poll).sum();
    }

    /** Lets only the second holder work, and only with one of its writers. */
    int pollSecond(final RecordedWriter writer) {
        return holders.getLast().poll() + writer.poll();
    }

    /** Writes until the gateway serves, and has acknowledged a number of further writes. */
    public void awaitWrites(final long count) {
        final long enough = sum(RecordedWriter::acknowledged) + count;
        await("acknowledged writes", () -> sum(RecordedWriter::acknowledged) >= enough);
    }

    /** Writes until the gateway serves and a condition holds, and returns the time taken in nanoseconds. */
    long await(final String what, final BooleanSupplier condition) {
        return Await.working(this::write, () -> host.isReady() && condition.getAsBoolean(), what);
    }

    /** Waits for the outcome of every write, and stops the gateway. */
    void settle() {
        Await.working(this::poll, () -> host.isReady() && all(RecordedWriter::isSettled), "the outcome of every write");
        writers.forEach(RecordedWriter::requireRunningOrFenced);
        host.end();
    }

    /** Records that the gateway has lost its power. */
    void onPowerLost() {
        recorder.fault(Fault.POWER_LOST.name());
    }

    /** Checks the holders' history against the journal of a stopped gateway. */
    void check(final Path journal, final Durability durability, final FinalCheck check) {
        new Replicas().check(List.of(journal)).forEach(check::add);
        final History history = HistoryRecorder.history(recorder.events(), JournalEvents.of(journal), durability);
        check.add(history, Properties.checkComplete(history, resource -> true));
    }

    boolean all(final Predicate<RecordedWriter> condition) {
        return writers.stream().allMatch(condition);
    }

    long sum(final ToLongFunction<RecordedWriter> count) {
        return writers.stream().mapToLong(count).sum();
    }

    long tokenLast() {
        return tokenLast;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(holders);
    }
}
