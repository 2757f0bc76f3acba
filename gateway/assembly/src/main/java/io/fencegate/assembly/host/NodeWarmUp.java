package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.embedded.EmbeddedSettings;
import io.fencegate.assembly.embedded.ServerFailures;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.core.fence.IssuerRule;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Starts and stops a sequencer and a gateway member that serve nobody. A JVM's first start of them takes several times
 * as long as a later one, and a host that a resize adds would otherwise make it while writes are paused.
 */
final class NodeWarmUp {
    /** With fewer, no election would use the network. */
    private static final int NODES = 3;

    private NodeWarmUp() {}

    /** Uses loopback ports, and a directory that it removes. A failure only makes the pause longer. */
    static void run(final Path scratch, final AssemblyListener listener) {
        FileTree.tryDelete(scratch);
        final ServerFailures failures = new ServerFailures();
        try (Components components = new Components(() -> false, failures)) {
            components.addCheck(failures::throwRecent);
            final Plan single = EmbeddedSettings.plan(scratch, IssuerRule.SEQUENCER, NODES, 1);
            final Plan replicated = single.withConfiguration(
                    single.configuration().with(Map.of(Settings.JOURNAL_DURABILITY, "replicated"), "the warm-up"));
            new Servers(replicated, Servers.Epoch.FIXED, Optional.empty(), components).start();
        } catch (final RuntimeException failed) {
            listener.onBackgroundEvent(
                    Event.info("the warm-up before the resize has failed: " + FailureText.describe(failed)));
        } finally {
            FileTree.tryDelete(scratch);
        }
    }
}
