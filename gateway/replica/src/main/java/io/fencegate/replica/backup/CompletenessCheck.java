package io.fencegate.replica.backup;

import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalRole;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.transfer.Peers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks that a journal has every write that its gateway has acknowledged. A single gateway's always has. For a
 * member's, the leader reports its last record after a barrier, and the check waits until the member has that same
 * record.
 */
public final class CompletenessCheck {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private CompletenessCheck() {}

    /**
     * The result of the check.
     *
     * @param position the position that a copy must reach to have every acknowledged write
     * @param doubt why the journal may lack such writes, or empty if it has them all
     */
    public record Result(long position, Optional<String> doubt) {
        private static Result unknown(final String doubt) {
            return new Result(0, Optional.of(doubt));
        }

        /**
         * Validates a copy made after the check. A member can truncate its journal in between, to apply the log again.
         *
         * @param positionLast the position of the copy's last record
         * @return why the copy may lack acknowledged writes, or empty if it has them all
         */
        public Optional<String> doubtAt(final long positionLast) {
            return positionLast < position ? Optional.of(behind(position)) : doubt;
        }
    }

    /**
     * Waits until the journal has every write that was acknowledged before this call.
     *
     * @param journal a journal's directory
     * @param timeout how long to wait for a leader, and for the member to catch up
     * @return whether it has
     */
    public static Result await(final Path journal, final Duration timeout) {
        final JournalRole role = JournalRole.of(journal);
        if (role.equals(JournalRole.SINGLE) || role.equals(JournalRole.IMPORTED)) {
            return new Result(0, Optional.empty());
        }
        if (role.equals(JournalRole.RETIRED)) {
            return Result.unknown(
                    "this journal was imported into a replicated gateway, whose members have the later writes");
        }
        if (role.equals(JournalRole.BACKUP) || role.equals(JournalRole.RESTORING)) {
            return Result.unknown("this journal is itself a copy");
        }
        return new PeersFile(journal)
                .read()
                .map(peers -> awaitMember(journal, peers, System.nanoTime() + timeout.toNanos()))
                .orElse(Result.unknown(
                        "this member is not running, or is restarting for a resize, so it may be behind the others"));
    }

    private static Result awaitMember(final Path journal, final Peers peers, final long deadlineNs) {
        Optional<LogPoint> end = peers.confirmEnd();
        while (end.isEmpty() || !has(journal, end.get())) {
            if (System.nanoTime() - deadlineNs > 0) {
                return Result.unknown(end.map(point -> behind(point.position()))
                        .orElse("no member confirmed that it leads, as after a crash or in the pause of a resize"));
            }
            LockSupport.parkNanos(RETRY_NS);
            if (end.isEmpty()) {
                // A resize changes the cluster's ID and its members.
                end = new PeersFile(journal).read().orElse(peers).confirmEnd();
            }
        }
        return new Result(end.get().position(), Optional.empty());
    }

    private static String behind(final long position) {
        return "this member is behind the leader: it lacks the record at position " + position;
    }

    private static boolean has(final Path journal, final LogPoint point) {
        return JournalBackup.hasRecord(journal, point.position(), point.fingerprint());
    }
}
