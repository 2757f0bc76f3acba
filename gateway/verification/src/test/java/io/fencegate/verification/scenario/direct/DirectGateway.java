package io.fencegate.verification.scenario.direct;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.scenario.JournalRecord;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Call;
import io.fencegate.verification.scenario.script.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** The shipped fence table, with a list as its journal. One thread. */
final class DirectGateway implements AutoCloseable {
    private static final int NAME_BYTES = 256;

    private final Sealer sealer;
    private final boolean hasSpace;
    private final List<JournalRecord> journal = new ArrayList<>();
    private final OpenRequest open = new OpenRequest();
    private final WriteRequest write = new WriteRequest();
    private final RecordRef record = new RecordRef();
    private final PayloadCrc crc = new PayloadCrc();
    private FenceTable table = newTable();
    private long generation = 1;
    private boolean isUp = true;
    private boolean hasSpaceForFences = true;

    DirectGateway(final Sealer sealer, final boolean hasSpace) {
        this.sealer = sealer;
        this.hasSpace = hasSpace;
    }

    private static FenceTable newTable() {
        return new OffHeapFenceTable(Scenario.RESOURCES_MAX, NAME_BYTES, Scenario.PAYLOAD_LENGTH_MAX, 1);
    }

    boolean isUp() {
        return isUp;
    }

    long generation() {
        return generation;
    }

    List<JournalRecord> journal() {
        return journal;
    }

    /** Raises the fence now; the open is decided when its answer is asked for. */
    Supplier<Response> open(final Grant grant, final long session) {
        name(grant.resource()).grant(grant.token(), grant.clientId(), grant.seal());
        final boolean isSealed = sealer.verifies(
                grant.seal(), grant.token(), grant.clientId(), open.nameBuffer(), open.nameOffset(), open.nameLength());
        final Verdict verdict = table.checkOpen(open, isSealed, hasSpaceForFences);
        final int handle = table.find(open);
        if (verdict != Verdict.OPENED) {
            final boolean tellsFence = verdict == Verdict.STALE_TOKEN || verdict == Verdict.NOT_OWNER;
            final Response refusal = tellsFence ? fenced(verdict, handle) : Response.of(verdict);
            return () -> refusal;
        }
        if (handle != FenceTable.NO_HANDLE && table.token(handle) == grant.token()) {
            table.suspend(handle, session);
        } else {
            table.raise(open);
            journal.add(new JournalRecord(
                    grant.resource(), grant.token(), grant.clientId(), 0, "", generation, journal.size() + 1L));
        }
        return () -> answerOpen(grant, session);
    }

    private Response answerOpen(final Grant grant, final long session) {
        final int handle = table.find(name(grant.resource()));
        final Verdict answer = table.opened(handle, grant.token(), grant.clientId(), session);
        if (answer != Verdict.OPENED) {
            return fenced(answer, handle);
        }
        table.lastRecord(handle, record);
        return Response.of(answer)
                .field("sequence", table.sequenceLast(handle))
                .token("lastToken", table.lastToken(handle))
                .field("lastSequence", table.lastSequence(handle))
                .record(record.generation(), record.position())
                .runningCrc(table.runningCrc(handle));
    }

    Response write(final Call call, final long session) {
        final byte[] payload = call.payload().getBytes(StandardCharsets.UTF_8);
        final UnsafeBuffer bytes = new UnsafeBuffer(payload);
        final int payloadCrc = crc.compute(bytes, 0, payload.length);
        final int handle = table.find(name(call.resource()));
        write.header(handle, call.token(), call.sequence(), call.crcSent(payloadCrc))
                .payload(bytes, 0, payload.length);
        final Verdict verdict = table.checkWrite(session, write, hasSpace);
        switch (verdict) {
            case ACCEPTED -> {
                final JournalRecord accepted = new JournalRecord(
                        call.resource(),
                        call.token(),
                        0,
                        call.sequence(),
                        call.payload(),
                        generation,
                        journal.size() + 1L);
                journal.add(accepted);
                remember(handle, accepted);
                return Response.of(verdict).record(generation, accepted.position());
            }
            case DUPLICATE -> {
                table.lastRecord(handle, record);
                final boolean isLast = call.sequence() == table.sequenceLast(handle);
                return isLast
                        ? Response.of(verdict).record(record.generation(), record.position())
                        : Response.of(verdict);
            }
            case SEQUENCE_GAP -> {
                return Response.of(verdict).field("expected", table.sequenceLast(handle) + 1);
            }
            case STALE_TOKEN -> {
                return fenced(verdict, handle);
            }
            default -> {
                return Response.of(verdict);
            }
        }
    }

    Response read(final String resource) {
        final int handle = table.find(name(resource));
        if (handle == FenceTable.NO_HANDLE || table.lastToken(handle) == 0) {
            return Response.of(handle == FenceTable.NO_HANDLE ? Verdict.UNKNOWN_RESOURCE : Verdict.NO_RECORD);
        }
        table.lastRecord(handle, record);
        return Response.of(Verdict.FOUND)
                .token("token", table.lastToken(handle))
                .field("sequence", table.lastSequence(handle))
                .field("payload", journal.get((int) record.position() - 1).payload())
                .record(record.generation(), record.position());
    }

    void fillUp() {
        hasSpaceForFences = false;
    }

    void stop() {
        isUp = false;
    }

    /** All that it knows is its journal; no session is left. */
    void start() {
        isUp = true;
        generation++;
        table.close();
        table = newTable();
        for (final JournalRecord entry : journal) {
            name(entry.resource()).grant(entry.token(), entry.clientId(), 0);
            if (entry.isWrite()) {
                remember(table.find(open), entry);
            } else {
                table.raise(open);
            }
        }
    }

    @Override
    public void close() {
        table.close();
    }

    private void remember(final int handle, final JournalRecord accepted) {
        final byte[] payload = accepted.payload().getBytes(StandardCharsets.UTF_8);
        record.set(accepted.generation(), accepted.position(), accepted.position());
        table.accepted(
                handle,
                accepted.token(),
                accepted.sequence(),
                crc.compute(new UnsafeBuffer(payload), 0, payload.length),
                record);
    }

    private Response fenced(final Verdict verdict, final int handle) {
        return Response.of(verdict).token("fence", table.token(handle)).client("fenceHolder", table.clientId(handle));
    }

    private OpenRequest name(final String resource) {
        final byte[] bytes = resource.getBytes(StandardCharsets.UTF_8);
        return open.name(new UnsafeBuffer(bytes), 0, bytes.length);
    }
}
