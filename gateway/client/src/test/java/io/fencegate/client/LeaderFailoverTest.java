package io.fencegate.client;

import static io.fencegate.client.ScriptedReplays.begun;
import static io.fencegate.client.ScriptedReplays.ended;
import static io.fencegate.client.ScriptedReplays.noResources;
import static io.fencegate.client.ScriptedReplays.record;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.fetch.PendingList;
import io.fencegate.client.link.Server;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client of three scripted members. Where attempts outlast the calls, only the leader search can save a call. */
@Tag("system")
class LeaderFailoverTest {
    private static final long CALL_MS = 30_000;

    @TempDir
    Path directory;

    private final List<List<String>> endpoints = new ArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final StringJoiner channels = new StringJoiner(",");

    @BeforeEach
    void startDriver() throws IOException {
        final MediaDriver driver = TestDriver.launch(directory.resolve("driver"));
        opened.add(driver);
        for (int i = 0; i < 3; i++) {
            final List<String> free = TestDriver.freeEndpoints();
            endpoints.add(free);
            channels.add("aeron:udp?endpoint=" + free.get(0) + "|control=" + free.get(1));
        }
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void aWriteThatASilentLeaderAcceptedIsNotRepeatedAtTheNextOne() {
        final ScriptedGateway first = member(1, null);
        final ScriptedGateway next = member(2, Verdict.RECOVERING);
        final FencegateClient client = client(CALL_MS, CALL_MS);
        final FencedWriter writer = client.open(grant(client));
        writer.write(new byte[] {1});
        Await.until(() -> next.connections() == 0);

        first.writeAnswersToSwallow.set(1);
        final int hellos = next.hellos.get();
        final CompletableFuture<Void> election = CompletableFuture.runAsync(() -> {
            Await.until(() -> next.hellos.get() > hellos + 3 && first.records() == 2);
            assertEquals(1, next.connections(), "Hello is repeated on one connection");
            first.goDeaf();
            next.takeOverFrom(first);
        });
        assertEquals(2, writer.write(new byte[] {2}).sequence());
        election.join();
        assertEquals(3, writer.write(new byte[] {3}).position());
        assertEquals(3, next.records());
    }

    @Test
    void anIdleClientRepeatsItsReadAtAMemberThatStartedLater() {
        final ScriptedGateway first = member(0, null);
        final FencegateClient client = client(CALL_MS, CALL_MS);
        try (FencedWriter writer = client.open(grant(client))) {
            writer.write(new byte[] {7});
        }
        first.goDeaf();
        member(2, Verdict.RECOVERING).takeOverFrom(first);
        assertArrayEquals(new byte[] {7}, client.read("orders").payload());
    }

    @Test
    void aSlowLeaderKeepsItsSession() {
        final ScriptedGateway leader = member(0, null);
        final FencegateClient client = client(200, CALL_MS);
        final FencedWriter writer = client.open(grant(client));
        final int opens = leader.opens.get();
        final int hellos = leader.hellos.get();

        leader.helloRefusal.set(Verdict.RECOVERING);
        leader.pauseSessions(true);
        final CompletableFuture<Void> commit = CompletableFuture.runAsync(() -> {
            Await.until(() -> leader.hellos.get() > hellos + 3);
            leader.pauseSessions(false);
        });

        assertEquals(1, writer.write(new byte[] {1}).sequence());
        commit.join();
        assertEquals(opens, leader.opens.get());
    }

    @Test
    void aDeadSessionIsReplacedAtTheSameLeader() {
        final ScriptedGateway leader = member(0, null);
        final FencegateClient client = client(200, CALL_MS);
        final FencedWriter writer = client.open(grant(client));

        leader.goDeaf();
        assertEquals(1, writer.write(new byte[] {7}).sequence());
        leader.goDeaf();
        assertArrayEquals(new byte[] {7}, client.read("orders").payload());
    }

    @Test
    void aLeaderIsUnreachableWhileItsResponseIsOverdue() {
        final ScriptedGateway leader = member(0, null);
        final FencegateClient client = client(200, CALL_MS);
        client.open(grant(client)).write(new byte[] {7});
        leader.helloRefusal.set(Verdict.RECOVERING);
        leader.pauseSessions(true);

        final PendingRead read = new PendingRead(client, "orders");
        pollUntil(client, () -> read.poll() == null && client.unreachableServer() == Server.GATEWAY);

        leader.pauseSessions(false);
        pollUntil(client, () -> read.poll() != null);
        assertNull(client.unreachableServer());
    }

    @Test
    void aLeaderIsUnreachableWhileItsListingIsOverdue() {
        final ScriptedGateway leader = member(0, null);
        final ScriptedReplays listings = replays(0);
        listings.script.add(List.of(noResources(1), noResources(2)));
        listings.mayEnd = () -> false;
        final FencegateClient client = client(200, CALL_MS);
        final PendingList first = new PendingList("", "", 1);
        first.attach(client.fetchLinks());
        pollUntil(client, () -> leader.hellos.get() > 0 && !seeksLeader(first));
        leader.helloRefusal.set(Verdict.RECOVERING);
        pollUntil(client, () -> {
            listings.work();
            return first.isEnded();
        });
        assertNull(client.unreachableServer());

        final PendingList second = new PendingList("", "", 1);
        second.attach(client.fetchLinks());

        pollUntil(client, () -> client.unreachableServer() == Server.GATEWAY);
        pollUntil(client, () -> seeksLeader(second));
    }

    @Test
    void withoutALeaderTheFailureNamesEachMember() {
        final ScriptedGateway first = member(0, null);
        member(1, Verdict.RECOVERING);
        final FencegateClient client = client(3_000, 3_000);
        final FencedWriter writer = client.open(grant(client));
        first.goDeaf();
        final String expected = "No gateway member leads (" + endpoints.get(0).get(0) + " unreachable, "
                + endpoints.get(1).get(0) + " not leading, " + endpoints.get(2).get(0)
                + " unreachable); a majority, 2 of 3, must be up";
        final String write = assertThrows(WriteUnansweredException.class, () -> writer.write(new byte[1]))
                .getMessage();
        assertTrue(write.contains(expected), write);
        first.helloRefusal.set(Verdict.RECOVERING);
        final String read = assertThrows(NotReachableException.class, () -> client.read("orders"))
                .getMessage();
        assertTrue(read.contains(endpoints.get(1).get(0) + " not leading"), read);
    }

    @Test
    void onlyAMajorityRefusesALogin() {
        member(0, Verdict.WRONG_CREDENTIALS);
        final ScriptedGateway second = member(1, Verdict.WRONG_CREDENTIALS);
        final FencegateClient client = client(CALL_MS, CALL_MS);
        assertEquals(
                Verdict.WRONG_CREDENTIALS,
                assertThrows(RefusedException.class, () -> client.read("orders"))
                        .verdict());
        second.helloRefusal.set(null);
        final FencegateClient later = client(CALL_MS, CALL_MS);
        assertEquals(1, later.open(grant(later)).write(new byte[1]).sequence());
    }

    @Test
    void aFollowingReplayContinuesAfterAStepDownAndAfterSilence() {
        final List<ScriptedGateway> members =
                List.of(member(0, null), member(1, Verdict.RECOVERING), member(2, Verdict.RECOVERING));
        final List<ScriptedReplays> replays = List.of(replays(0), replays(1), replays(2));
        replays.get(0).script.add(List.of(begun(42, 1), record(1), record(2), ended(Verdict.RECOVERING)));
        replays.get(1).script.add(List.of(begun(42, 1), record(2), record(3), ended(Verdict.FOUND)));
        replays.get(2).script.add(List.of(begun(42, 1), record(3), record(4), ended(Verdict.FOUND)));
        replays.get(1).mayEnd = () -> false;
        replays.get(2).mayEnd = () -> false;
        final List<Long> sequences = new ArrayList<>();
        try (RecordReplay replay =
                client(CALL_MS, CALL_MS).replay(ReplayRange.of("orders").following())) {
            for (int leader = 0; leader < 3; leader++) {
                final int count = leader + 2;
                members.get(leader).helloRefusal.set(null);
                Await.until(() -> {
                    replays.forEach(ScriptedReplays::work);
                    replay.poll(record -> sequences.add(record.sequence()), 8);
                    return sequences.size() == count;
                });
                members.get(leader).helloRefusal.set(Verdict.RECOVERING);
                // Member 0 ends its replay. Member 1 only falls silent.
                Await.until(() -> {
                    replays.forEach(ScriptedReplays::work);
                    replay.poll(record -> sequences.add(record.sequence()), 8);
                    return count > 2 || !replay.isBegun();
                });
            }
        }
        assertEquals(List.of(1L, 2L, 3L, 4L), sequences);
        assertEquals(
                List.of(List.of(0L), List.of(20L), List.of(30L)),
                replays.stream().map(member -> member.asked).toList());
    }

    private static boolean seeksLeader(final PendingList listing) {
        return listing.unreachable().getMessage().contains("No gateway member leads");
    }

    private static void pollUntil(final FencegateClient client, final BooleanSupplier condition) {
        Await.until(() -> {
            client.poll();
            return condition.getAsBoolean();
        });
    }

    private ScriptedGateway member(final int index, final Verdict helloRefusal) {
        final ScriptedGateway member = new ScriptedGateway(driverDirectory(), requests(index), responses(index));
        member.helloRefusal.set(helloRefusal);
        opened.add(0, member);
        return member;
    }

    private ScriptedReplays replays(final int index) {
        final ScriptedReplays replays = new ScriptedReplays(driverDirectory(), requests(index), responses(index));
        opened.add(0, replays);
        return replays;
    }

    private String driverDirectory() {
        return directory.resolve("driver").toString();
    }

    private String requests(final int index) {
        return "aeron:udp?endpoint=" + endpoints.get(index).get(0);
    }

    private String responses(final int index) {
        return "aeron:udp?control-mode=response|control=" + endpoints.get(index).get(1);
    }

    private FencegateClient client(final long attemptMs, final long callMs) {
        final FencegateClient client =
                FencegateClient.connect(TestDriver.config(directory.resolve("driver"), attemptMs, callMs)
                        .withGateway(channels.toString()));
        opened.add(0, client);
        return client;
    }

    private static Grant grant(final FencegateClient holder) {
        return new Grant("orders", Token.of(1, 1), holder.clientId(), 20_000, 0);
    }
}
