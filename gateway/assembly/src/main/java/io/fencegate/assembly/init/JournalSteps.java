package io.fencegate.assembly.init;

import io.fencegate.assembly.init.Preparation.Result;
import io.fencegate.assembly.init.Preparation.State;
import io.fencegate.assembly.init.Registration.Decision;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.storage.PartitionFile;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The steps that the preparations of a single gateway and of a member share.
 *
 * <p>Runs on the main thread.
 */
final class JournalSteps {
    private final Site site;
    private final RegistryCheck check;
    private final Registration registration;
    private final Replacement replacement;
    private final Consumer<String> notices;

    JournalSteps(final Site site, final Registry registry, final RegistryCheck check, final Consumer<String> notices) {
        this.site = site;
        this.check = check;
        this.notices = notices;
        registration = new Registration(site, registry, check, notices);
        replacement = new Replacement(site, registry, check, notices);
    }

    RegistryCheck check() {
        return check;
    }

    Registration registration() {
        return registration;
    }

    Replacement replacement() {
        return replacement;
    }

    void notice(final String text) {
        notices.accept(text);
    }

    Result drill() {
        notices.accept(RefusalText.DRILL);
        return new Result(
                State.EXISTING,
                OptionalLong.of(JournalIdentity.of(site.journal()).journalId()),
                false);
    }

    Result create(final Path target, final Floor floor, final Decision decision) {
        if (!new JournalDirectory(target).holdsJournal()) {
            JournalIdentity.reserve(target);
        }
        PartitionFile.claim(site.partitionHome(), site.partition(), false);
        JournalIdentity.declare(site.journalConfig(target), floor.isGiven() ? floor : Floor.NOTHING_LOST);
        return new Result(
                State.CREATED,
                OptionalLong.of(JournalIdentity.of(target).journalId()),
                decision == Decision.REGISTERED);
    }

    /** Damage is left to the gateway, which can rebuild a checkpoint or copy a peer's journal. */
    Result adopt(final Path journal) {
        final JournalIdentity identity;
        final long storedFloor;
        try {
            identity = JournalIdentity.of(journal);
            storedFloor = JournalIdentity.storedFloor(journal);
        } catch (final JournalCorruptException | JournalForeignException damaged) {
            notices.accept("the journal is not registered, because its ID cannot be read: " + damaged.getMessage());
            return new Result(State.EXISTING, OptionalLong.empty(), false);
        }
        final boolean isRegistered = registration.adopt(identity, storedFloor);
        if (!isRegistered && site.hasSequencer() && journal.equals(site.journal())) {
            replacement.leaveToServer(identity);
        }
        return new Result(State.EXISTING, OptionalLong.of(identity.journalId()), isRegistered);
    }
}
