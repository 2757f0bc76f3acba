package io.fencegate.assembly.init;

import io.fencegate.assembly.init.RegistryCheck.Finding;
import io.fencegate.assembly.registry.Site;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.replica.GatewayMember;
import java.util.Optional;

/**
 * Compares the directory of a starting server with the registry, with the intent that its journal's role allows.
 *
 * <p>Runs on the main thread.
 */
final class SiteComparison {
    private final Site site;
    private final RegistryCheck check;

    SiteComparison(final Site site, final RegistryCheck check) {
        this.site = site;
        this.check = check;
    }

    /** Returns empty if nothing says which journal the site has. */
    Optional<Finding> run(final Floor given) {
        return site.server(site.isMember() ? Floor.NOT_GIVEN : given).map(server -> switch (server.role()) {
            case SINGLE -> check.compare(server, intentOf(given), true);
            case IMPORTED -> compareImported(server, intentOf(given));
            case MEMBER -> compareMember(server);
        });
    }

    private Finding compareImported(final Server server, final Intent intent) {
        final Finding finding = check.compare(server, intent, true);
        return finding.refusal() == null && finding.standing() != null
                ? check.reportImported(finding, intent)
                : finding;
    }

    private Finding compareMember(final Server server) {
        if (!new MemberFiles(site).hasLog()) {
            return check.compare(server, Intent.RESEED, true);
        }
        final Finding finding = check.compare(server, Intent.NONE, true);
        if (!isSeededWithoutFences(finding)) {
            return finding;
        }
        site.checkIns().update(state -> state.with(Intent.NONE));
        return check.compare(server, Intent.NONE, true);
    }

    /**
     * A member may take over any stamp until its first report, and a snapshot of that time would keep this right for good.
     * So the member loses it once it has a journal, if that lacks a reported fence.
     */
    private boolean isSeededWithoutFences(final Finding finding) {
        final Standing standing = finding.standing();
        if (finding.refusal() != null
                || standing == null
                || standing.known() == null
                || site.checkIns().read().intent() != Intent.RESEED
                || GatewayMember.isRolledBack(site.partitionHome())
                || !site.isReadable()) {
            return false;
        }
        final long reported = standing.progress().tokenHighest();
        try {
            // A split's child may lack the name that had its parent's highest token.
            return standing.known().partition().equals(site.partition())
                    && finding.server().storedFloor() < reported
                    && site.stored().extent().fenceHighest() < reported;
        } catch (final JournalCorruptException replacedByAPeersCopy) {
            return false;
        }
    }

    private Intent intentOf(final Floor given) {
        if (given.equals(Floor.NOTHING_LOST)) {
            return Intent.INTACT;
        }
        final boolean hasIntent = site.checkIns().read().intent() != Intent.NONE;
        return site.starter() == Site.Starter.UP && !hasIntent ? Intent.REPLACE : Intent.NONE;
    }
}
