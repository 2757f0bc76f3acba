package io.fencegate.verification.network;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.ClientConfig;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import io.fencegate.verification.harness.workload.FinalCheck;
import io.fencegate.verification.history.History;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Injects faults one after another into one deployment under load, and checks the result. Not thread-safe. */
final class NetworkRun {
    /** Half of the Java clients. Each fault must be followed by progress of the last two. */
    private static final Set<String> TLS_CLIENTS = Set.of("steady", "pipelined", "standby0", "reader", "names");

    private final List<String> violations = new ArrayList<>();
    private final Map<Service, List<Long>> failoversMs = new EnumMap<>(Service.class);
    private final Terminal terminal;
    private final NetworkDeployment deployment;
    private final ClusterWorkload workload;
    private final Clients clients;
    private int completed;

    NetworkRun(final Terminal terminal, final NetworkDeployment deployment) {
        this.terminal = terminal;
        this.deployment = deployment;
        workload = new ClusterWorkload(deployment.supervisor());
        clients = workload.clients();
    }

    /**
     * Runs until all faults are done or one fails.
     *
     * @param summary receives the results
     * @param keep an empty directory for the evidence, or null
     * @return the violations
     */
    List<String> run(final List<Fault> faults, final Random random, final ResultLine summary, final Path keep) {
        final long fromNs = System.nanoTime();
        String step = "start";
        boolean isComplete = false;
        try {
            start(new Random(random.nextLong()));
            for (final Fault fault : faults) {
                step = "fault " + (completed + 1) + "/" + faults.size() + " " + fault;
                inject(step, fault, new Random(random.nextLong()));
                completed++;
            }
            step = "shutdown";
            workload.awaitProgress();
            workload.finish();
            deployment.network().check(summary);
            stopGateways();
            isComplete = true;
        } catch (final CommandException failed) {
            violations.add(step + ": " + failed.getMessage());
            deployment.diagnose(terminal);
            deployment.members().forEach(Member::kill);
            clients.stopOrReport(violations::add);
        }
        summary.with("faults", completed).with("seconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - fromNs));
        deployment.tlsProxies().ifPresent(proxies -> summary.with("proxyKills", proxies.kills()));
        check(isComplete, summary, keep);
        return violations;
    }

    private void start(final Random random) {
        final long fromNs = System.nanoTime();
        deployment.members().forEach(Member::start);
        deployment.proxy().start();
        deployment.tlsProxies().ifPresent(TlsProxies::start);
        deployment.driver().start();
        deployment.awaitCaughtUp();
        deployment
                .supervisor()
                .await(
                        "the proxy and the driver to be ready",
                        () -> deployment.proxy().isReady()
                                && deployment.driver().isReady());
        awaitTlsProxies();
        deployment.tlsProxies().ifPresent(proxies -> clients.relay(TLS_CLIENTS, proxies.addresses()));
        final ClientConfig config = deployment.clientConfig();
        clients.start(config);
        workload.awaitService();
        workload.startLogClients(config, NetworkDeployment.PROXY_PORT, random);
        workload.awaitService();
        deployment.awaitCaughtUp();
        terminal.printNotice("started: tookMs=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
    }

    private void awaitTlsProxies() {
        deployment
                .tlsProxies()
                .ifPresent(proxies -> deployment.supervisor().await("the TLS proxies", proxies::areReady));
    }

    private void inject(final String step, final Fault fault, final Random random) {
        final long fromNs = System.nanoTime();
        final List<Member> members = deployment.members(fault.service());
        final int leader = deployment.cluster(fault.service()).awaitLeader();
        final Member target = members.get(
                fault.hitsLeader() ? leader : (leader + 1 + random.nextInt(members.size() - 1)) % members.size());
        if (fault.service() == Service.GATEWAY
                && (fault.kind() == FaultKind.WIPE || fault.kind() == FaultKind.CORRUPT)) {
            workload.beforeDestroying(target + " before " + step, target.journal());
        }
        final Map<Operation, Long> failover = new EnumMap<>(Operation.class);
        clients.recorder().fault(fault.toString());
        deployment.tlsProxies().ifPresent(TlsProxies::killUsed);
        fault.kind().inject(new Injection(deployment, workload, random, fault.service(), target, failover));
        final long removedNs = System.nanoTime();
        SessionPriority.whileRaised(startingSessions(), workload::awaitService);
        final long servedNs = System.nanoTime();
        deployment.awaitCaughtUp();
        // Progress counts from the end of the previous fault, so this rarely waits, and the next check covers this one.
        workload.awaitProgress();
        workload.mark();
        awaitTlsProxies();
        final ResultLine line = new ResultLine()
                .with("member", target.toString())
                .with("tookMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs))
                .with("servedMs", TimeUnit.NANOSECONDS.toMillis(servedNs - removedNs))
                .with("recoveryMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - removedNs));
        if (fault.hitsLeader() && !failover.isEmpty()) {
            final long resumedMs = TimeUnit.NANOSECONDS.toMillis(
                    failover.get(fault.service() == Service.GATEWAY ? Operation.WRITE : Operation.LEASE));
            failoversMs
                    .computeIfAbsent(fault.service(), service -> new ArrayList<>())
                    .add(resumedMs);
            line.with("resumedMs", resumedMs);
        }
        deployment.members().forEach(member -> member.takeExits().forEach(code -> line.with(member + ".exit", code)));
        terminal.printNotice(step + ": " + line.line(false));
    }

    /** A member that starts would have the cores of its own host. Here it competes with a dozen JVMs. */
    private List<Long> startingSessions() {
        return deployment.members().stream()
                .filter(member -> member.isAlive() && !member.isReady())
                .map(member -> member.process().pid())
                .toList();
    }

    /** Followers stop first, so that no election adds to some of the journals only. */
    private void stopGateways() {
        deployment.proxy().stop();
        deployment.tlsProxies().ifPresent(TlsProxies::kill);
        deployment.driver().kill();
        deployment.supervisor().sleep(1_000);
        deployment.awaitCaughtUp();
        final int leader = deployment.cluster(Service.GATEWAY).awaitLeader();
        deployment.members(Service.GATEWAY).stream()
                .sorted(Comparator.comparing(member -> member.id() == leader))
                .forEach(Member::stop);
        deployment.members(Service.SEQUENCER).forEach(Member::kill);
    }

    /** After a failed fault the journals may lag or be damaged on purpose, so only what the clients saw is checked. */
    private void check(final boolean isComplete, final ResultLine summary, final Path keep) {
        final long fromNs = System.nanoTime();
        Evidence.saveFiles(MountNamespace.ROOT, keep);
        final SortedMap<String, Path> journals = new TreeMap<>();
        deployment.members(Service.GATEWAY).forEach(member -> journals.put(member.toString(), member.journal()));
        final History history =
                isComplete ? workload.history(journals.get(journals.firstKey())) : clients.history(null, name -> true);
        if (keep != null) {
            Evidence.saveHistory(history, keep.resolve("history"));
        }
        if (isComplete) {
            violations.addAll(workload.check(history, journals, summary));
        } else {
            final FinalCheck check = new FinalCheck(summary);
            check.abortedHistory(history);
            violations.addAll(check.violations());
        }
        summary.with("events", history.events().size())
                .with("checkSeconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - fromNs));
        failoversMs.forEach((service, times) -> {
            final String name = service == Service.GATEWAY ? "writesResume" : "leasesResume";
            Collections.sort(times);
            summary.with(service + "LeaderKills", times.size())
                    .with(name + "P50Ms", times.get((times.size() - 1) / 2))
                    .with(name + "MaxMs", times.get(times.size() - 1));
        });
        summary.with("violations", violations.size());
    }
}
