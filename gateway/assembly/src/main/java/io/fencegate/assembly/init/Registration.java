package io.fencegate.assembly.init;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.disk.JournalDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Asks the registry whether a site's journal may be created, or may serve.
 *
 * <p>Runs on the main thread.
 */
final class Registration {
    private final Site site;
    private final Registry registry;
    private final RegistryCheck check;
    private final Consumer<String> notices;

    /** The registry's decision about a new journal. */
    enum Decision {
        /** It is registered, and may be created with its reserved ID. */
        REGISTERED,
        /** The registry was not asked, and the operator's floor allows it. */
        UNREGISTERED,
        /** The member must get its journal from the others. */
        COPY
    }

    Registration(final Site site, final Registry registry, final RegistryCheck check, final Consumer<String> notices) {
        this.site = site;
        this.registry = registry;
        this.check = check;
        this.notices = notices;
    }

    /**
     * Registers an existing journal, if the sequencer responds soon. Returns whether it did.
     *
     * @param storedFloor the token floor that the journal enforces
     * @throws AssemblyException REFUSED if the partition has another journal
     */
    boolean adopt(final JournalIdentity identity, final long storedFloor) {
        final JournalChange change = new JournalChange(RegistryAction.ADOPT, site.entryOf(identity));
        final RegistryPage response = check.tryChange(change).orElse(null);
        if (response == null || !response.outcome().isRefusal()) {
            return response != null;
        }
        // A member's copy does not say which floor an operator gave. It is enough that it enforces the registered one.
        final JournalEntry known = response.journals().get(0);
        if (site.isMember()
                && known.journalId() == identity.journalId()
                && identity.floor() < known.floor()
                && storedFloor >= known.floor()) {
            return adopt(new JournalIdentity(identity.journalId(), known.floor()), storedFloor);
        }
        if (site.stored().exists()) {
            check.rememberTaken(change.journal(), known);
        }
        throw RefusalText.of(site, change, response);
    }

    /**
     * Reserves an ID for a journal that will be created in {@code target}, and registers it.
     *
     * @param wait for the sequencer; null to go on without its response, which needs a floor
     * @throws AssemblyException if the journal may not be created
     */
    Decision reserve(final Path target, final Floor floor, final Duration wait) {
        if (!site.hasSequencer()) {
            return withoutSequencer(floor);
        }
        final boolean existed = Files.exists(target);
        final JournalDirectory files = new JournalDirectory(target);
        final long journalId =
                files.holdsJournal() ? JournalIdentity.of(target).journalId() : JournalIdentity.reserve(target);
        final JournalChange change = new JournalChange(
                floor.isGiven() ? RegistryAction.DECLARE : RegistryAction.CREATE,
                site.entryOf(new JournalIdentity(journalId, Math.max(0, floor.token()))));
        if (change.action() == RegistryAction.CREATE) {
            // The level that has check-ins also finds out whether gateways have served without an entry.
            registry.checkIn(CheckIn.look(change.journal()), wait);
        }
        final RegistryPage response =
                wait == null ? check.tryChange(change).orElse(null) : registry.change(change, wait);
        if (response == null) {
            return Decision.UNREGISTERED;
        }
        if (!response.outcome().isRefusal()) {
            return Decision.REGISTERED;
        }
        if (!existed) {
            FileTree.deleteUnchecked(target);
        }
        if (mayCopy(change, response)) {
            return Decision.COPY;
        }
        throw RefusalText.of(site, change, response);
    }

    /** A member without a journal is harmless, because it cannot create one by itself. */
    private boolean mayCopy(final JournalChange change, final RegistryPage response) {
        return site.isMember()
                && change.journal().floor() == 0
                && (response.outcome() == RegistryOutcome.UNPROVEN
                        || change.journal().isSameCluster(response.journals().get(0)));
    }

    private Decision withoutSequencer(final Floor floor) {
        if (floor.isGiven()) {
            return Decision.UNREGISTERED;
        }
        final boolean isExternal =
                site.configuration().get(Settings.TOKENS_ISSUER).isExternal();
        if (site.isMember()) {
            if (!isExternal) {
                notices.accept("there is no sequencer to ask whether this gateway is new; if it is, set"
                        + " client.sequencer.endpoints");
            }
            return Decision.COPY;
        }
        if (!isExternal) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "there is no journal, and no sequencer to ask whether this gateway is new: dir=" + site.journal()
                            + "; set client.sequencer.endpoints. fencegate up needs no init");
        }
        throw new AssemblyException(
                FailureKind.INVALID,
                "there is no journal, and an external issuer keeps no record of journals: dir=" + site.journal()
                        + "; pass --floor 0 once if this gateway is new, or else --floor with a token above all that"
                        + " were issued");
    }
}
