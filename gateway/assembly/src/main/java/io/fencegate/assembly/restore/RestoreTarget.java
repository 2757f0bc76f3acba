package io.fencegate.assembly.restore;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Site;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;

/** What a {@link Restore} rebuilds. */
public sealed interface RestoreTarget {
    /** Returns the gateway or member that gets the journal. */
    Site site();

    /** Returns the operator's token floor, or {@link Floor#NOT_GIVEN}. */
    Floor givenFloor();

    /** Gets a token floor, if none is given. */
    Floor floorOf(NewFloor journals);

    /** Returns how long the new sequencer withholds grants, or empty if the restore leads to no new one. */
    OptionalLong grantDelayMs();

    /** Returns whether a journal of this partition may be restored here. */
    boolean accepts(Partition stored);

    /** A host of {@code fencegate server}, whose cluster gets a new sequencer too. */
    record Host(Site site, OptionalLong givenDelayMs) implements RestoreTarget {
        @Override
        public Floor givenFloor() {
            return Floor.NOT_GIVEN;
        }

        @Override
        public Floor floorOf(final NewFloor journals) {
            return journals.fromClock();
        }

        /** No source knows the TTLs that were used after it. */
        @Override
        public OptionalLong grantDelayMs() {
            final long configuredMs = site.configuration().get(Settings.SEQUENCER_GRANT_DELAY);
            return OptionalLong.of(givenDelayMs.orElse(Math.max(LeaseSettings.GRANT_DELAY_SAFE_MS, configuredMs)));
        }

        @Override
        public boolean accepts(final Partition stored) {
            return stored.equals(site.partition());
        }
    }

    /** A single gateway or a member, of separate roles or of {@code up}. Only {@code up} may have a grant delay. */
    record Gateway(Site site, Floor givenFloor, Function<NewFloor, Floor> floors, OptionalLong grantDelayMs)
            implements RestoreTarget {
        @Override
        public Floor floorOf(final NewFloor journals) {
            return floors.apply(journals);
        }

        /** A journal from before a split is accepted, because it can be split again. */
        @Override
        public boolean accepts(final Partition stored) {
            if (!site.partition().equals(Partition.WHOLE)) {
                return stored.count() != site.partition().count() || stored.equals(site.partition());
            }
            // The directories of up have their partition in their name, and not in the settings.
            final OptionalInt index = PartitionDirectories.indexOf(site.directory());
            return index.isEmpty() || index.getAsInt() % stored.count() == stored.index();
        }
    }
}
