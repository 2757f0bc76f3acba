package io.fencegate.assembly.host;

import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.output.Terminal;
import java.nio.file.Path;
import java.time.Duration;

/**
 * What the operator has given a host, which no change of the cluster affects. Immutable.
 *
 * @param configuration its settings at the start
 * @param directory its data directory
 * @param node its index in the members of those settings
 * @param checkWait how long to wait for the sequencer's registry before going on without it
 * @param terminal receives notices
 */
public record HostSetup(Configuration configuration, Path directory, int node, Duration checkWait, Terminal terminal) {
    /** Returns false if the roles have lists of their own, which cannot be changed. */
    boolean canChange() {
        return !configuration.get(Settings.CLUSTER_MEMBERS).isEmpty();
    }

    HostSlot givenSlot() {
        return new HostSlot(HostList.initial(0, configuration.get(Settings.SEQUENCER_MEMBERS)), node);
    }

    Configuration configurationOf(final HostList list) {
        return list.order() == 0 ? configuration : ClusterSettings.withHosts(configuration, list.members());
    }
}
