package io.fencegate.replica.transfer;

import io.fencegate.cluster.LateAdvice;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.replica.transfer.JournalReceiver.Greeting;
import io.fencegate.storage.recovery.ScopeMismatchException;
import io.fencegate.transport.link.UnsealedPeerException;
import io.fencegate.transport.link.WrongKeyException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a member a journal that reaches its snapshot: its own, or else a verified copy of a peer's. In a new cluster,
 * member 0 creates the journal and the others copy it.
 *
 * <p>A journal that cannot be used stays as it is while no peer has a better one. A damaged one stays until its
 * replacement is verified. If every peer has damage in its history, a copy from which a member can start is good
 * enough.
 *
 * <p>The service thread, before the member votes. Another thread may close it.
 */
public final class JournalSeeding implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalSeeding.class);
    private static final String ADVICE = "; start the other members. If none has a good journal, see \"Recover from the"
            + " loss of a majority\" in docs/reference/role-procedures.md";
    private static final String NEW_ADVICE = "; see the log of member 0. It creates the journal after fencegate server"
            + " create or fencegate init, or with --floor";
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long RETRY_AFTER_FAILURE_NS = TimeUnit.SECONDS.toNanos(1);

    private final JournalConfig config;
    private final MemberJournalFiles files;
    private final Peers peers;
    private final Start start;
    private final Consumer<String> progress;
    private final PeerDamage peerDamage;
    private final LateAdvice wait = new LateAdvice();
    private final Set<String> refusals = new HashSet<>();
    private volatile JournalReceiver receiver;
    private volatile boolean isClosed;
    private String reported = "";
    private int failures;
    private String defect;
    private boolean isOnlyBehind;
    private boolean hasTriedRestore;

    /**
     * The options of a member's start.
     *
     * @param floor the token floor of a new journal, or {@link Floor#NOT_GIVEN} if none may be created
     * @param partition that the member is set to
     * @param journalDefect what the member's previous run found wrong with its journal, or null
     */
    public record Start(Floor floor, Partition partition, String journalDefect) {}

    private record Offer(int memberId, Greeting greeting) {
        /** The longest journal may end in records that were never acknowledged, but the leader's does not. */
        static final Comparator<Offer> BEST_FIRST = Comparator.<Offer, Boolean>comparing(
                        offer -> offer.greeting.isLeader())
                .thenComparingLong(Offer::position)
                .reversed();

        long position() {
            return greeting.position();
        }
    }

    /** Creates the seeding without opening anything. {@code progress} receives one-line notices. */
    public JournalSeeding(
            final JournalConfig config, final Peers peers, final Start start, final Consumer<String> progress) {
        this.config = config;
        this.peers = peers;
        this.start = start;
        defect = start.journalDefect();
        this.progress = progress;
        files = new MemberJournalFiles(config.directory());
        peerDamage = new PeerDamage(peers.addresses().size() - 1);
    }

    /**
     * Opens the journal, and waits for a peer's copy if necessary.
     *
     * @param positionMin the position that the journal must reach
     * @param handlers supplies a recovery handler for each journal that is opened; the last is the returned journal's
     * @throws UnfitMemberException if the directory holds something else, or a new journal lacks its floor
     * @throws ScopeMismatchException if the peer to copy from is another partition's
     * @throws CancellationException if this is closed meanwhile
     */
    public Journal open(final long positionMin, final Supplier<RecoveryHandler> handlers) {
        while (!isClosed) {
            if (defect != null || !files.hasJournal()) {
                obtain(positionMin, handlers);
                continue;
            }
            requireOwn();
            try {
                final Journal journal = Journal.resume(config, handlers.get());
                if (journal.position() >= positionMin) {
                    // After an import, it would otherwise pass for a new journal if this one is lost.
                    FileTree.tryDelete(files.prepared());
                    return journal;
                }
                journal.close();
                isOnlyBehind = true;
                defect = "has a journal that ends before its snapshot: positionLast=" + journal.position();
            } catch (final JournalCorruptException | JournalForeignException damaged) {
                defect = "has a damaged journal: " + damaged.getMessage();
            }
            report(defect);
        }
        throw new CancellationException("the member is closing");
    }

    @Override
    public void close() {
        isClosed = true;
        CloseHelper.quietClose(receiver);
    }

    private void requireOwn() {
        final JournalRole role = JournalRole.of(files.journal());
        if (role.equals(JournalRole.IMPORTED)) {
            ownRole().store(files.journal());
        } else if (!role.equals(ownRole())) {
            throw new UnfitMemberException("the journal does not belong to this cluster: directory=" + files.journal()
                    + "; move it away so that this member copies the cluster's journal, or start a new cluster from"
                    + " it with: fencegate journal import");
        }
    }

    private JournalRole ownRole() {
        return JournalRole.memberOf(peers.clusterId());
    }

    private void obtain(final long positionMin, final Supplier<RecoveryHandler> handlers) {
        final List<Offer> offers = queryPeers();
        final List<Offer> donors = offers.stream()
                .filter(offer -> offer.position() >= Math.max(1, positionMin))
                .sorted(Offer.BEST_FIRST)
                .toList();
        final boolean isNew = positionMin == 0
                && offers.stream().allMatch(offer -> offer.position() == Transfer.NO_JOURNAL)
                && !files.hasEverHadJournal();
        if (!donors.isEmpty()) {
            // After a failure try another one: this one's older segments may be damaged.
            copyFrom(donors.get(failures % donors.size()).memberId(), handlers);
        } else if (isNew && peers.memberId() == 0) {
            create();
        } else if (isNew || !tryRestore(positionMin)) {
            report(
                    isNew
                            ? wait.appendTo("is waiting for member 0 to create the journal", NEW_ADVICE)
                            : waitingNotice());
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    private String waitingNotice() {
        return files.hasJournal()
                ? "keeps its unusable journal unchanged until another member has a good one" + ADVICE
                : wait.appendTo("has no journal yet, and is asking the other members for one", ADVICE);
    }

    private boolean tryRestore(final long positionMin) {
        if (hasTriedRestore || files.hasJournal()) {
            return false;
        }
        hasTriedRestore = true;
        if (!files.tryRestore(ownRole(), positionMin)) {
            return false;
        }
        defect = null;
        report("has verified the journal in " + files.damaged() + ", and uses it again");
        return true;
    }

    private List<Offer> queryPeers() {
        final List<Offer> offers = new ArrayList<>();
        for (int member = 0; member < peers.addresses().size(); member++) {
            if (member != peers.memberId()) {
                try (JournalReceiver peer = newReceiver()) {
                    offers.add(new Offer(member, peer.connect(peers.addresses().get(member), peers.clusterId())));
                } catch (final IOException unreachable) {
                    offers.add(new Offer(member, Greeting.UNREACHABLE));
                    noteRefusal(member, unreachable);
                }
            }
        }
        return offers;
    }

    private void noteRefusal(final int member, final IOException failure) {
        final String advice = switch (failure) {
            case WrongKeyException _ -> "; give every member the current file";
            case UnsealedPeerException _ ->
                "; to join members of 0.5.0, set sequencer.feature.level=7 until all are upgraded";
            default -> "";
        };
        if (!advice.isEmpty() && refusals.add(member + advice)) {
            progress.accept("cannot copy from member " + member + ": " + failure.getMessage() + advice);
        }
    }

    private void copyFrom(final int member, final Supplier<RecoveryHandler> handlers) {
        requireSamePartition(member);
        FileTree.deleteUnchecked(files.prepared());
        report("is copying the journal from member " + member);
        try (JournalReceiver peer = newReceiver()) {
            if (peer.connect(peers.addresses().get(member), peers.clusterId()).position() <= 0) {
                throw new IOException("its journal is no longer open");
            }
            if (isOnlyBehind) {
                // It is intact, and the peer's is newer. Copying over it needs no room for a second journal.
                isOnlyBehind = false;
                files.demote();
            }
            new JournalDirectory(files.copy()).make();
            peer.copyTo(files.copy());
            final JournalReport copy = JournalVerifier.verify(files.copy());
            if (copy.violation() != null) {
                requireBestAvailable(member, copy.violation(), handlers);
            }
            final String replaced = files.hasJournal() ? "; the old one is in " + files.damaged() : "";
            files.install(files.copy(), ownRole());
            defect = null;
            report(describe(copy) + replaced);
        } catch (final IOException | JournalCorruptException | JournalForeignException e) {
            failures++;
            if (!isClosed) {
                report("could not copy the journal from member " + member + ", and will try again: " + e);
                LockSupport.parkNanos(RETRY_AFTER_FAILURE_NS);
            }
        }
    }

    /** Throws unless no peer has an intact journal and recovery, which begins at the checkpoint, accepts the copy. */
    private void requireBestAvailable(
            final int member, final JournalCorruptException damage, final Supplier<RecoveryHandler> handlers) {
        peerDamage.onDamagedCopy(member, damage.position());
        if (!peerDamage.isInEveryPeer()) {
            throw damage;
        }
        Journal.resume(smallJournalIn(files.copy()), handlers.get()).close();
    }

    private static String describe(final JournalReport copy) {
        return copy.isIntact()
                ? "has copied and verified the journal: positionLast=" + copy.positionLast()
                : "has copied a journal with damaged history, because no member has an intact one: "
                        + copy.violation().getMessage();
    }

    /** The partition is stored beside a member's journal, so a copy does not bring it along. */
    private void requireSamePartition(final int member) {
        try (JournalReceiver peer = newReceiver()) {
            final Partition partition = peer.queryPartition(peers.addresses().get(member), peers.clusterId());
            if (!partition.equals(start.partition())) {
                throw ScopeMismatchException.of(partition, start.partition(), "that of member " + member);
            }
        } catch (final IOException noResponse) {
            LOGGER.debug("a member of an earlier release does not name its partition: member={}", member, noResponse);
        }
    }

    /** Uses a temporary directory, so that an interrupted first start leaves no sign of a history. */
    private void create() {
        if (Files.exists(files.prepared())) {
            if (start.floor().token() > 0) {
                // An interrupted start may have stored this member's role.
                JournalRole.SINGLE.store(files.prepared());
                JournalIdentity.declare(smallJournalIn(files.prepared()), start.floor());
            }
            installFirst(files.prepared());
            return;
        }
        final Path temporary = JournalDirectory.fresh(files.journal());
        FileTree.deleteUnchecked(temporary);
        if (!start.floor().isGiven()) {
            throw new UnfitMemberException("no member has a journal, so fences may have been lost. If this cluster is"
                    + " new, run fencegate init for member 0, or start it once with --floor 0. Otherwise import a"
                    + " journal, or run fencegate init for member 0, or fencegate up, once with --replace");
        }
        Journal.open(smallJournalIn(temporary), start.floor(), new NothingToRecover())
                .close();
        installFirst(temporary);
    }

    private void installFirst(final Path complete) {
        try {
            files.install(complete, ownRole());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot install the first journal: dir=" + files.journal(), e);
        }
    }

    private JournalConfig smallJournalIn(final Path directory) {
        return new JournalConfig(directory, 1 << 20, 0, config.fenceLogReserveLength());
    }

    private JournalReceiver newReceiver() {
        final JournalReceiver created = new JournalReceiver(peers.sealing());
        receiver = created;
        if (isClosed) {
            created.close();
        }
        return created;
    }

    private void report(final String notice) {
        if (!notice.equals(reported)) {
            reported = notice;
            progress.accept(notice);
        }
    }

    /** The handler for a journal that is being created. */
    private static final class NothingToRecover implements RecoveryHandler {
        @Override
        public void onRecovering() {
            throw new IllegalStateException("a new journal has nothing to recover");
        }

        @Override
        public void onResource(final FenceState resource) {
            onRecovering();
        }
    }
}
