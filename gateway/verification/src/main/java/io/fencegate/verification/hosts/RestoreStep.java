package io.fencegate.verification.hosts;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.RefusedException;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.ClusterRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Destroys a cluster twice, and restores the same backup each time. No earlier ticket may work. Not thread-safe. */
final class RestoreStep {
    private static final Path BACKUP = MountNamespace.ROOT.resolve("backup");
    private static final String RESOURCE = "restored";
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final Set<Verdict> REFUSALS = Set.of(Verdict.STALE_TOKEN, Verdict.BAD_SEAL);
    private static final int RESTORES = 2;

    private final List<Grant> tickets = new ArrayList<>();
    private final Hosts hosts;
    private final List<Member> servers;
    private final Supervisor supervisor;
    private final ClusterRun run;
    private ClientConfig config;
    private int refusals;

    RestoreStep(final Hosts hosts, final ClusterRun run) {
        this.hosts = hosts;
        this.run = run;
        servers = hosts.servers();
        supervisor = hosts.deployment().supervisor();
    }

    /** Starts the stopped hosts, and adds its counts to the summary. */
    void run() {
        supervisor.start(servers);
        hosts.awaitHealthy();
        config = run.clientConfig();
        final String lastInBackup = writeUnderTwoTickets();
        hosts.backUp(BACKUP);
        writeUnderTwoTickets();
        for (int slot = 0; slot < RESTORES; slot++) {
            SupervisedServer.killTogether(servers);
            hosts.restore(BACKUP, slot % servers.size());
            supervisor.start(servers);
            hosts.awaitHealthy();
            expectRestored(lastInBackup);
            writeUnderTwoTickets();
        }
        run.summary().with("restores", RESTORES).with("refusedTickets", refusals);
    }

    /** The second ticket fences the first. Returns the last payload. */
    private String writeUnderTwoTickets() {
        try (FencegateClient client = FencegateClient.connect(config)) {
            for (int i = 0; i < 2; i++) {
                final Grant grant = client.acquire(RESOURCE, TTL, TTL).grant();
                if (tickets.stream().anyMatch(earlier -> earlier.token() >= grant.token())) {
                    throw Checks.violation("a token does not rise: " + grant + " after " + tickets);
                }
                tickets.add(grant);
                try (FencedWriter writer = client.open(grant)) {
                    writer.write(payloadOf(grant).getBytes(StandardCharsets.UTF_8));
                }
                client.release(grant);
            }
        }
        return payloadOf(tickets.get(tickets.size() - 1));
    }

    /** It runs before any new holder has raised the fence. */
    private void expectRestored(final String lastInBackup) {
        try (FencegateClient client = FencegateClient.connect(config)) {
            tickets.forEach(ticket -> expectRefusal(client, ticket));
            final String last = new String(client.read(RESOURCE).payload(), StandardCharsets.UTF_8);
            if (!last.equals(lastInBackup)) {
                throw Checks.violation("the last record is not the backup's: " + last + " expected=" + lastInBackup);
            }
        }
    }

    private void expectRefusal(final FencegateClient client, final Grant ticket) {
        try {
            client.open(ticket).close();
        } catch (final RefusedException refused) {
            if (!REFUSALS.contains(refused.verdict())) {
                throw Checks.violation("an earlier ticket is refused for another reason: " + refused.getMessage());
            }
            refusals++;
            return;
        }
        throw Checks.violation("a ticket from before the restore is valid: " + ticket);
    }

    private static String payloadOf(final Grant grant) {
        return Long.toString(grant.token());
    }
}
