package io.fencegate.core.checkin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.checkin.CheckInSession.Phase;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Check-ins of members whose list of addresses differs from the registered one. */
class MemberListTest {
    private static final long SINGLE = 0;
    private static final long BY_ADDRESS = 1;
    private static final long BY_NAME = 3;

    private final JournalRegistry registry = new JournalRegistry();
    private final List<Host> running = new ArrayList<>();
    private long nowMs = 100_000;
    private long nonces;

    /** A directory, and the session of the server on it. */
    private final class Host implements CheckInSession.Directory {
        private final CheckInSession session;
        private CheckInState stored;

        Host(final Server.Role role, final int member, final long members, final long place, final CheckInState state) {
            final JournalEntry journal = new JournalEntry(Partition.WHOLE, 7, 0, members, "list" + members);
            session =
                    new CheckInSession(new Server(role, member, journal, 0, place, false), state, this, () -> ++nonces);
            stored = state;
        }

        @Override
        public boolean trySave(final CheckInState state) {
            stored = state;
            return true;
        }

        @Override
        public long fenceHighest() {
            return 0;
        }
    }

    @BeforeEach
    void enableCheckIns() {
        registry.enableCheckIns();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "RESEED"})
    void membersAreRestartedInTurnWithAnotherSpellingOfTheirAddresses(final Intent intent) {
        startCluster();

        for (int member = 0; member < 3; member++) {
            final CheckInState state = running.remove(0).stored.with(intent);
            assertEquals(Phase.REPORTING, start(new Host(Server.Role.MEMBER, member, BY_NAME, 10 + member, state)));
        }

        running.forEach(host -> assertEquals(Phase.REPORTING, host.session.phase()));
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "RESEED"})
    void aMemberOfACopiedClusterYieldsToTheOriginal(final Intent intent) {
        startCluster();

        assertInUse(new Host(
                Server.Role.MEMBER, 1, BY_NAME, 99, running.get(1).stored.with(intent)));
    }

    @Test
    void anImportedCopyYieldsToTheOtherMembers() {
        startCluster();

        assertInUse(new Host(Server.Role.IMPORTED, 0, BY_NAME, 99, running.remove(0).stored));
    }

    @Test
    void everyMemberYieldsToASingleGateway() {
        start(new Host(Server.Role.SINGLE, 0, SINGLE, 10, CheckInState.initial(0)));

        assertInUse(new Host(
                Server.Role.MEMBER, 1, BY_NAME, 99, CheckInState.initial(1).with(Intent.RESEED)));
    }

    private void startCluster() {
        for (int member = 0; member < 3; member++) {
            final Host host =
                    new Host(Server.Role.MEMBER, member, BY_ADDRESS, 10 + member, CheckInState.initial(member));
            assertEquals(Phase.REPORTING, start(host));
        }
    }

    private void assertInUse(final Host host) {
        assertEquals(Phase.REFUSED, start(host));
        assertEquals(Objection.IN_USE, host.session.refusal().objection());
        assertEquals(Phase.REPORTING, running.get(0).session.phase());
    }

    /** Lets all servers check in for longer than a start can wait. */
    private Phase start(final Host started) {
        running.add(started);
        for (int round = 0; round < 10; round++) {
            nowMs += CheckInSession.IDLE_INTERVAL_MS;
            for (final Host host : running) {
                if (host.session.isDue(nowMs, 0)) {
                    host.session.onResponse(registry.checkIn(host.session.request(0, false), 1, nowMs), nowMs);
                }
            }
        }
        return started.session.phase();
    }
}
