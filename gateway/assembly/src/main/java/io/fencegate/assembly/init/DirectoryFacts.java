package io.fencegate.assembly.init;

import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.assembly.start.StartFacts.Directory;
import io.fencegate.assembly.start.StartFacts.Journal;
import io.fencegate.assembly.start.StartFacts.Member;
import io.fencegate.core.checkin.Server;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.replica.GatewayMember;
import java.util.Optional;

/** Reads what the start rules need to know of a site's directory, and changes nothing. Stateless. */
final class DirectoryFacts {
    private DirectoryFacts() {}

    static Directory of(final Site site) {
        final Optional<Server> server = site.server(Floor.NOT_GIVEN);
        final StoredJournal stored = site.stored();
        return new Directory(
                stored.exists(),
                server.isPresent(),
                site.isReadable() ? Optional.of(journalOf(site, stored)) : Optional.empty(),
                () -> stored.extent().fenceHighest(),
                site.isMember() ? memberOf(site, server) : Member.NONE);
    }

    private static Journal journalOf(final Site site, final StoredJournal stored) {
        return new Journal(
                stored.storedFloor(),
                () -> stored.extent().position(),
                !site.isMember() && JournalIdentity.isCopy(site.journal()),
                !site.isMember()
                        && StoredCeiling.read(new JournalDirectory(site.journal()))
                                .isDamaged());
    }

    private static Member memberOf(final Site site, final Optional<Server> server) {
        final MemberFiles files = new MemberFiles(site);
        return new Member(
                server.filter(known -> known.role() == Server.Role.MEMBER).isPresent(),
                files.hasLog(),
                GatewayMember.isRolledBack(site.partitionHome()),
                files.isFounding(),
                files::floorPending);
    }
}
