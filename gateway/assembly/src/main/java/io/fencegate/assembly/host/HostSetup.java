package io.fencegate.assembly.host;

import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.core.grant.SealKey;
import java.nio.file.Path;
import java.util.List;

/**
 * What the operator has given a host, which no change of the cluster affects. Immutable.
 *
 * @param plan its settings and its place in them, at the start
 * @param listedHosts the hosts that the operator has listed, also if a stored list has taken their place
 * @param listener receives its events and fatal failures
 */
record HostSetup(Plan plan, List<String> listedHosts, AssemblyListener listener) {

    Configuration configuration() {
        return plan.configuration();
    }

    Path directory() {
        return plan.directory();
    }

    int node() {
        return plan.node().getAsInt();
    }

    /** Returns false if the roles have lists of their own, which cannot be changed. */
    boolean canChange() {
        return !configuration().get(Settings.CLUSTER_MEMBERS).isEmpty();
    }

    /** Returns fingerprints of the secret file and the seal keys as they are now; empty if a file is unusable. */
    String secrets() {
        try {
            final List<Long> keys = SealKeyFile.configured(configuration()).stream()
                    .flatMap(file -> file.all().stream())
                    .map(SealKey::fingerprint)
                    .toList();
            return ClusterSecret.fingerprint(configuration()) + keys;
        } catch (final AssemblyException unusable) {
            return "";
        }
    }

    HostSlot givenSlot() {
        return new HostSlot(HostList.initial(0, configuration().get(Settings.SEQUENCER_MEMBERS)), node());
    }

    Plan planOf(final HostSlot slot) {
        return plan.withConfiguration(configurationOf(slot.list())).withNode(slot.node());
    }

    Configuration configurationOf(final HostList list) {
        return list.order() == 0 ? configuration() : ClusterSettings.withHosts(configuration(), list.members());
    }
}
