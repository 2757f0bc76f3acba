package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.RuleFollower;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A host's member that leads before its own sequencer node has caught up polls the access rules of the other hosts. */
@Tag("system")
@Timeout(300)
class StandInRulesTest {
    private static final Principal APP = new Principal("app");

    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    private final String members = "127.0.0.1:" + PortFinder.inARow("127.0.0.1", 36);

    @TempDir
    private Path directory;

    @Test
    void theMemberAdmitsNobodyUntilItHasTheRulesAndThenFollowsThem() throws IOException {
        final String secret = directory.resolve("secret").toString();
        final String host = " --set cluster.members=" + members + " --set cluster.secret.file=" + secret
                + " --set gateway.warmup=0 --set client.timeout=1m --dir " + directory.resolve("running");
        succeed("server secret " + secret);
        succeed("server create" + host);
        final Spawned running = servers.start(directory, ("server" + host).split(" "));
        assertNotNull(running.line(), running.err());
        succeed("sequencer access allow app orders/ read" + host);

        final Configuration settings = ClusterSettings.apply(Configuration.of(
                Settings.all(),
                List.of(new Source("test", Map.of("cluster.members", members, "cluster.secret.file", secret)))));
        try (Components components = new Components(() -> false, new Silent())) {
            components.rules().expectRules();
            final Credentials member = components.rules().ofGateway(CredentialBook.NONE);
            assertNull(member.rules());

            RuleFollower.standIn(Plan.of(Preset.SERVER, settings, directory.resolve("empty")), () -> true, components);

            Await.slowlyUntil(() -> member.rules() != null, () -> "the first poll");
            assertFalse(member.rules().excludes(APP, NamePrefix.NONE));
            succeed("sequencer access forbid app orders/ read" + host);
            Await.slowlyUntil(() -> member.rules().excludes(APP, NamePrefix.NONE), () -> "the change");
        }
    }

    private static void succeed(final String words) {
        final InProcess run = InProcess.run(words.split(" "));
        assertEquals(0, run.exitCode(), run::toString);
    }

    private static final class Silent implements AssemblyListener {
        @Override
        public void onEvent(final Event event) {
            // The test checks the rules.
        }

        @Override
        public void onBackgroundEvent(final Event event) {
            onEvent(event);
        }

        @Override
        public void onFatalFailure(final FailureKind kind, final String where, final Throwable cause) {
            throw new AssertionError(kind + ": " + where, cause);
        }
    }
}
