package io.fencegate.cluster.progress;

import static io.fencegate.cluster.progress.ProgressTracker.GRACE_MS;
import static io.fencegate.cluster.progress.ProgressTracker.STORE_INTERVAL_MS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.cluster.membership.RollbackMark;
import io.fencegate.cluster.progress.ProgressTracker.RaftState;
import io.fencegate.cluster.rules.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three trackers with real files, whose messages and time are moved by hand. Member 0 is the one that is put back. */
class ProgressTrackerTest {
    private static final List<Long> FOUNDERS = List.of(10L, 11L, 12L);
    private static final IntPredicate ALL = member -> true;

    private final ProgressTracker[] nodes = new ProgressTracker[3];
    private final List<Throwable> errors = new ArrayList<>();
    private long nowMs;
    private long logEnd;

    @TempDir
    private Path root;

    @BeforeEach
    void startAll() {
        for (int member = 0; member < nodes.length; member++) {
            create(member, FOUNDERS.get(member));
            work(member, 1);
        }
        send(0, 1);
        send(0, 2);
    }

    @Test
    void aRolledBackNodeIsMarkedByAPeerThatHasRestarted() throws IOException {
        rollBackPastWhatMember1Saw();
        nodes[1].onClose();
        restart(1);

        send(1, 0);

        assertTrue(nodes[0].isRolledBack());
        assertNull(nodes[0].announce());
        restart(0);
        assertTrue(nodes[0].isRolledBack());
        assertFalse(nodes[0].mayStart(nowMs, ALL));
        assertTrue(Files.readString(cluster(0).resolve("membership")).contains("format=1-rolled-back\n"));
    }

    @Test
    void catchingUpHidesNothingAndThePeerDoesNotCountOnTheNode() throws IOException {
        rollBackPastWhatMember1Saw();
        for (int run = 0; run < 3; run++) {
            send(2, 0);
            work(0, 3);
            restart(0);
        }
        assertFalse(nodes[0].isRolledBack());

        send(0, 1);
        assertFalse(nodes[1].mayStart(nowMs, ALL) || nodes[1].mayStart(nowMs + GRACE_MS, ALL));
        send(1, 0);

        assertTrue(nodes[0].isRolledBack());
    }

    @Test
    void aDirectoryFromBeforeAReseedOrFromBeforeTheUpgradeIsRolledBack() throws IOException {
        final byte[] snapshot = Files.readAllBytes(file(0));
        create(0, 77);
        send(0, 2);
        send(1, 0);
        work(0, 1);
        send(0, 1);
        assertFalse(nodes[0].isRolledBack());

        Files.write(file(0), snapshot);
        create(0, FOUNDERS.get(0));
        send(2, 0);
        assertFalse(nodes[0].isRolledBack(), "member 2 has not seen the new directory take part");
        send(1, 0);
        assertTrue(nodes[0].isRolledBack());

        send(1, 2);
        Files.delete(file(1));
        restart(1);
        send(2, 1);
        assertTrue(nodes[1].isRolledBack());
    }

    @Test
    void aTornWriteALateMessageAndManyRestartsAreNoRollback() throws IOException {
        final byte[] late = nodes[0].announce();
        work(0, 2);
        send(0, 1);
        nodes[1].onMessage(late);
        final byte[] before = Files.readAllBytes(file(0));
        work(0, 1);
        final byte[] torn = Files.readAllBytes(file(0));
        final int changed = Arrays.mismatch(before, torn);
        torn[changed] = before[changed];
        Files.write(file(0), torn);

        restart(0);
        assertEquals(3, announced(0).count());
        for (int run = 0; run <= Progress.RUNS_MAX; run++) {
            restart(0);
            work(0, 1);
            send(1, 0);
        }

        assertFalse(nodes[0].isRolledBack());
        assertEquals(Progress.RUNS_MAX, announced(0).runs().size());
    }

    @Test
    void aStampIsAnnouncedOnlyOnceItIsStored() throws IOException {
        final Path away = Files.move(file(0), root.resolve("away"));
        work(0, 3);
        assertEquals(1, announced(0).count());
        assertEquals(1, errors.size());

        Files.move(away, file(0));
        nodes[0].onTick(nowMs + STORE_INTERVAL_MS, new RaftState(logEnd, 0, 0));
        assertEquals(2, announced(0).count());
    }

    @Test
    void itStoresAtMostOnceASecondAndNothingWhileIdle() throws IOException {
        work(0, 1);
        final RaftState voted = new RaftState(logEnd, 0, 1);
        nodes[0].onTick(nowMs + STORE_INTERVAL_MS - 1, voted);
        assertEquals(2, announced(0).count());
        nodes[0].onTick(nowMs + STORE_INTERVAL_MS, voted);
        assertEquals(3, announced(0).count());

        final byte[] idle = Files.readAllBytes(file(0));
        nodes[0].onTick(nowMs + 10 * STORE_INTERVAL_MS, voted);
        assertArrayEquals(idle, Files.readAllBytes(file(0)));

        nodes[0].onClose();
        assertEquals(4, announced(0).count());
    }

    @Test
    void aStartNeedsAMajoritysMemoriesAndWaitsBrieflyForTheRest() {
        restart(0);
        assertFalse(nodes[0].mayStart(nowMs, ALL));
        assertFalse(nodes[0].mayStart(nowMs + 10 * GRACE_MS, ALL));

        send(0, 1);
        assertTrue(nodes[1].isResponseDue());
        send(1, 0);
        final IntPredicate onlyMember1 = member -> member == 1;
        assertFalse(nodes[0].mayStart(nowMs, onlyMember1));
        assertTrue(nodes[0].mayStart(nowMs + GRACE_MS, onlyMember1));

        send(2, 0);
        assertTrue(nodes[0].mayStart(nowMs, onlyMember1));
    }

    @Test
    void stoppedNodesAreComparedWithEachOther() throws IOException {
        final List<Path> all = IntStream.range(0, 3).mapToObj(this::cluster).toList();
        Arrays.stream(nodes).forEach(ProgressTracker::onClose);
        ProgressTracker.markRolledBack(all);
        assertFalse(all.stream().anyMatch(RollbackMark::exists));

        rollBackPastWhatMember1Saw();
        nodes[1].onClose();
        ProgressTracker.markRolledBack(all);

        assertEquals(
                List.of(true, false, false),
                all.stream().map(RollbackMark::exists).toList());
    }

    @Test
    void truncatedMessagesAndThoseOfAnotherClusterAreIgnored() throws IOException {
        rollBackPastWhatMember1Saw();
        final byte[] message = nodes[1].announce();
        for (int length = 0; length < message.length; length++) {
            nodes[0].onMessage(Arrays.copyOf(message, length));
        }
        nodes[0].onMessage(new Announcement(5, 1, false, announced(1)).encode());
        assertFalse(nodes[0].isRolledBack());

        nodes[0].onMessage(Arrays.copyOf(message, message.length + 8));
        assertTrue(nodes[0].isRolledBack());
    }

    private void rollBackPastWhatMember1Saw() throws IOException {
        final byte[] snapshot = Files.readAllBytes(file(0));
        restart(0);
        work(0, 2);
        send(0, 1);
        Files.write(file(0), snapshot);
        restart(0);
    }

    private void create(final int member, final long incarnation) {
        new Membership(member, nodes.length, DirectoryState.MEMBER, incarnation, FOUNDERS).write(cluster(member));
        restart(member);
    }

    private void restart(final int member) {
        nodes[member] = new ProgressTracker(cluster(member), nodes.length, errors::add);
        nodes[member].onMembership(Membership.read(cluster(member)));
    }

    private void work(final int member, final int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMs += STORE_INTERVAL_MS;
            nodes[member].onTick(nowMs, new RaftState(++logEnd, 0, 0));
        }
    }

    private void send(final int from, final int to) {
        nodes[to].onMessage(nodes[from].announce());
    }

    private Progress announced(final int member) {
        return Announcement.decode(nodes[member].announce(), nodes.length).progress();
    }

    private Path file(final int member) {
        return cluster(member).resolve(ProgressFile.FILE_NAME);
    }

    private Path cluster(final int member) {
        return root.resolve("node" + member).resolve("cluster");
    }
}
