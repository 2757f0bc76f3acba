package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencePin;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.replay.ReplayedRecord;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalRetention;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Followers and idle holders go on while fences are reclaimed, the journal is trimmed and the gateway restarts. */
@Tag("system")
@Timeout(300)
class ReclaimSurvivalTest {
    private static final Issuer ISSUER = Issuer.parse("etcd:test");
    private static final byte[] VALUE = "value".getBytes(StandardCharsets.UTF_8);

    private final List<Follower> followers = new ArrayList<>();

    @TempDir
    private Path directory;

    private Spawned up;
    private FencegateClient client;
    private long token;

    @AfterEach
    void stop() {
        followers.forEach(follower -> follower.replay.close());
        client.close();
        up.close();
    }

    @Test
    void followersAndIdleHoldersOutliveReclaimsAndARestart() throws IOException {
        outliveReclaimsAndARestart("--gateways=1");
    }

    @Test
    @Tag("full")
    void theyDoSoAtAReplicatedGateway() throws IOException {
        // The client keeps its addresses, and without gateway.members each start of up picks new ports.
        final String members = MemberAddresses.free(3).stream()
                .map(member -> member.endpoint(member.ingressPort()))
                .collect(Collectors.joining(","));
        outliveReclaimsAndARestart("--gateways=3", "--set=gateway.members=" + members);
    }

    private void outliveReclaimsAndARestart(final String... gateways) throws IOException {
        final String[] settings = Stream.concat(
                        Stream.of(gateways), Stream.of("--set", "tokens.issuer=etcd", "--set", "fences.capacity=3"))
                .toArray(String[]::new);
        start(settings);
        final Grant pinned = grant("pinned");
        final FencePin pin = new FencePin(client, pinned);
        client.open(pinned).abandon();
        final FencedWriter idle = client.open(grant("idle"));
        final Opened openedFirst = idle.opened();
        writeAndDelete("a");
        final Follower all = new Follower(ReplayRange.of("a").following());
        all.await("value", "deleted");
        final Follower beforeReclaim = new Follower(ReplayRange.of("a").followingFromLast());
        client.open(grant("b")).close();
        final Follower afterReclaim = new Follower(ReplayRange.of("a").followingFromLast());

        up.close();
        start(settings);
        Await.until(() -> client.poll() == 0 && idle.opened() != openedFirst, () -> "the idle writer did not reopen");
        pin.poll();
        final String changes = InProcess.run("read", "a", "--from=1", "--json", "--dir", directory.toString())
                .out();
        assertTrue(changes.contains("\"payload\":\"value\""), "the history outlives the fence: " + changes);
        final InProcess deleted = read("a", "--all");
        assertEquals(List.of(1, ""), List.of(deleted.exitCode(), deleted.out()), deleted.err());
        assertTrue(read("never written", "--all").err().contains("UNKNOWN_RESOURCE"));
        for (int order = 0; order < 5; order++) {
            writeAndDelete("order-" + order);
        }

        assertEquals(1, client.open(pinned).write(VALUE).sequence());
        assertEquals(1, idle.write(VALUE).sequence());
        all.await("value", "deleted");
        client.open(grant("a")).write("again".getBytes(StandardCharsets.UTF_8));
        all.await("value", "deleted", "again");
        beforeReclaim.await("again");
        afterReclaim.await("again");
    }

    @Test
    @Tag("full")
    void aFollowerOfADeletedNameOutlivesRetentionUnlessItLagsBehind() throws IOException {
        final String[] settings = {
            "--set", "tokens.issuer=etcd", "--set", "fences.capacity=2", "--set", "journal.segment.length=1m"
        };
        start(settings);
        writeAndDelete("a");
        final Follower lagging = new Follower(ReplayRange.of("a").following());
        lagging.await("value", "deleted");
        final FencedWriter busy = client.open(grant("busy"));
        client.open(grant("b")).close();
        up.close();
        start(settings);
        for (int record = 0; record < 40; record++) {
            busy.write(new byte[60_000]);
        }
        final Follower current = new Follower(ReplayRange.of("a").followingFromLast());
        busy.close();

        up.close();
        JournalCheckpoint.write(directory.resolve("journal"), 0);
        new JournalRetention(directory.resolve("journal")).keepFrom(Long.MAX_VALUE, Long.MAX_VALUE);
        start(settings);
        client.open(grant("a")).write(VALUE);

        current.await("value");
        final RefusedException end = assertThrows(RefusedException.class, () -> lagging.poll(3));
        assertEquals(Verdict.TRIMMED, end.verdict());
    }

    @Test
    void readAllFailsIfRetentionHasRemovedTheFirstRecords() throws IOException {
        final String[] settings = {"--set", "tokens.issuer=etcd", "--set", "journal.segment.length=1m"};
        start(settings);
        try (FencedWriter old = client.open(grant("old"));
                FencedWriter busy = client.open(grant("busy"))) {
            old.write(VALUE);
            old.write(VALUE);
            for (int record = 0; record < 40; record++) {
                busy.write(new byte[60_000]);
            }
        }
        up.close();
        JournalCheckpoint.write(directory.resolve("journal"), 0);
        new JournalRetention(directory.resolve("journal")).keepFrom(Long.MAX_VALUE, Long.MAX_VALUE);
        start(settings);
        for (final String name : List.of("old", "new")) {
            try (FencedWriter writer = client.open(grant(name))) {
                writer.write("later".getBytes(StandardCharsets.UTF_8));
            }
        }

        final InProcess incomplete = read("old", "--all");
        assertEquals(1, incomplete.exitCode(), incomplete::toString);
        assertTrue(incomplete.out().endsWith("later\n"), incomplete::toString);
        assertTrue(incomplete.err().contains("TRIMMED: the history is incomplete"), incomplete.err());
        final InProcess complete = read("new", "--all");
        assertEquals(List.of(0, "later\n"), List.of(complete.exitCode(), complete.out()), complete.err());
    }

    @Test
    void aRunningLockKeepsAFenceThatItsProgramHasClosed() throws IOException {
        start("--nodes", "1", "--set", "fences.capacity=2");
        final String program = "echo $FENCEGATE_TICKET; exec cat";
        try (Spawned lock =
                Spawned.start(directory, "lock", "job", "--dir", directory.toString(), "--", "sh", "-c", program)) {
            final Grant grant = Ticket.parse(lock.line());
            client.open(grant).close();
            for (final String name : List.of("a", "b", "c")) {
                client.open(client.acquire(name, Duration.ofMinutes(1), Duration.ZERO)
                                .grant())
                        .close();
            }

            assertEquals(1, client.open(grant).write(VALUE).sequence());
        }
    }

    private Grant grant(final String name) {
        return ISSUER.grant(name, ++token);
    }

    private void writeAndDelete(final String name) {
        try (FencedWriter writer = client.open(grant(name))) {
            writer.write(VALUE);
            writer.delete();
        }
    }

    private InProcess read(final String name, final String option) {
        return InProcess.run("read", name, option, "--dir", directory.toString());
    }

    /** Starts the servers, and connects the client the first time. */
    private void start(final String... settings) throws IOException {
        final List<String> args =
                new ArrayList<>(List.of("up", "--dir", directory.toString(), "--set", "gateway.warmup=0"));
        args.addAll(List.of(settings));
        up = Spawned.start(directory, args.toArray(String[]::new));
        assertNotNull(up.line(), up.err());
        if (client == null) {
            final LocalEndpoints endpoints = LocalEndpoints.read(directory);
            client = FencegateClient.connect(ClientConfig.of(endpoints.aeronDirectory())
                    .withSequencer(endpoints.sequencer())
                    .withGateway(endpoints.gateway()));
        }
    }

    /** A following replay that has begun, and what it has delivered. */
    private final class Follower {
        private final List<String> records = new ArrayList<>();
        private final RecordReplay replay;

        Follower(final ReplayRange range) {
            replay = client.replay(range);
            followers.add(this);
            poll(0);
        }

        void await(final String... expected) {
            poll(expected.length);
            assertEquals(List.of(expected), records);
        }

        void poll(final int count) {
            Await.until(
                    () -> {
                        client.poll();
                        replay.poll(this::onRecord, 1);
                        return replay.isBegun() && records.size() >= count;
                    },
                    records::toString);
        }

        private void onRecord(final ReplayedRecord record) {
            records.add(
                    record.isDeletion()
                            ? "deleted"
                            : record.payload()
                                    .getStringWithoutLengthUtf8(
                                            0, record.payload().capacity()));
        }
    }
}
