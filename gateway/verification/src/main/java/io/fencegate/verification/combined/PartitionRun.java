package io.fencegate.verification.combined;

import io.fencegate.app.cli.CommandException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Partition;
import io.fencegate.verification.checker.model.LogModel;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.combined.client.ContentCheck;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.combined.client.Followers;
import io.fencegate.verification.combined.client.Logins;
import io.fencegate.verification.combined.client.TokenProbe;
import io.fencegate.verification.combined.client.WriteLoad;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.deployment.Addresses;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.deployment.SecretRotation;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** One partition with its gateway, its proxy, its clients and the model of its contents. Not thread-safe. */
final class PartitionRun implements AutoCloseable {
    private static final int PORT_FIRST = 13200;
    private static final int PORTS_PER_PARTITION = 100;

    private final Coverage<Count> counts = new Coverage<>(Count.class);
    private final PackagedDeployment deployment;
    private final ContentCheck contents;
    private final Map<String, String> settings;
    private final PartitionModel model;
    private final WriteLoad load;
    private final Followers followers;
    private final TokenProbe probe;
    private final Logins logins;
    private final boolean isProxied;
    private Gateway gateway;
    private Gateway previous;
    private SupervisedServer proxy;
    private int gateways;

    /** Starts nothing yet. The plan's settings apply to each of the partition's gateways. */
    PartitionRun(
            final PackagedDeployment deployment,
            final String aeronDirectory,
            final int index,
            final Plan plan,
            final Random random) {
        this.deployment = deployment;
        contents = new ContentCheck(deployment, aeronDirectory, counts);
        logins = new Logins(deployment);
        isProxied = index == plan.proxied();
        settings = new TreeMap<>(plan.settings());
        settings.put(
                Settings.GATEWAY_CREDENTIALS_FILE.name(), logins.credentials().toString());
        settings.putAll(operatorSettings());
        model = new PartitionModel(index);
        load = new WriteLoad(model, counts, aeronDirectory, random);
        followers = new Followers(deployment, model, counts);
        probe = new TokenProbe(deployment, aeronDirectory, model, counts);
        deployment.supervisor().whileWaiting(load::check);
    }

    PackagedDeployment deployment() {
        return deployment;
    }

    ContentCheck contents() {
        return contents;
    }

    PartitionModel model() {
        return model;
    }

    WriteLoad load() {
        return load;
    }

    Followers followers() {
        return followers;
    }

    Gateway gateway() {
        return gateway;
    }

    /** Returns the stopped gateway that the current one has replaced. */
    Gateway previous() {
        return previous;
    }

    TokenProbe probe() {
        return probe;
    }

    SupervisedServer proxy() {
        return proxy;
    }

    Coverage<Count> counts() {
        return counts;
    }

    /** Returns a stopped gateway with empty disks at the partition's address. */
    Gateway newGateway(final int size, final boolean isNew) {
        return newGateway(share(), Addresses.local(size, portOf(model.index())), isNew, true);
    }

    /** Returns a stopped single gateway with an empty disk at an address that the load does not know. */
    Gateway newTrialGateway() {
        return newGateway(share(), trialAddress(), false, false);
    }

    /** Like {@link #newTrialGateway}, but it checks in as the partition's gateway does. */
    Gateway newSecondGateway() {
        return newGateway(share(), trialAddress(), false, true);
    }

    /** Like {@link #newTrialGateway}, for a journal that is copied from a split. */
    Gateway newTrialGateway(final Partition child) {
        return newGateway(child, trialAddress(), true, false);
    }

    private Partition share() {
        return new Partition(model.index(), PartitionModel.COUNT);
    }

    private Addresses trialAddress() {
        return Addresses.local(1, portOf(PartitionModel.COUNT + model.index()));
    }

    private Gateway newGateway(
            final Partition share, final Addresses addresses, final boolean isNew, final boolean usesInit) {
        final String name = "partition" + model.index() + "-gateway" + ++gateways;
        return new Gateway(deployment, new Gateway.Layout(name, share, addresses, isNew, usesInit, settings));
    }

    /** Starts the current gateway, or another in its place. The paused load reconnects only to new addresses. */
    void switchTo(final Gateway next) {
        final boolean isMoved = gateway == null || !gateway.addresses().equals(next.addresses());
        followers.close();
        if (gateway != null && gateway != next) {
            gateway.shutDown();
            CloseHelper.close(previous);
            previous = gateway;
        }
        gateway = next;
        if (isMoved) {
            stopProxy();
            proxy = deployment.localProxy(model.index(), joinGateways(Addresses::gatewayChannels), operatorSettings());
            proxy.start();
        }
        gateway.start();
        if (isMoved) {
            final String direct = url(WriteLoad.TIMEOUT);
            load.connect(connect(isProxied ? proxyUrl(WriteLoad.TIMEOUT) : direct), direct);
        }
        followers.follow(gateway);
    }

    private Map<String, String> operatorSettings() {
        return Map.of(Settings.CLIENT_CREDENTIALS_FILE.name(), logins.operator().toString());
    }

    /** A proxy's first login also waits for the other partition, which may be down, and so can time out. */
    private FencegateConnection connect(final String url) {
        return deployment.supervisor().awaitResult("a connection to " + url, () -> {
            try {
                return Optional.of(FencegateConnection.connect(url));
            } catch (final NotReachableException slow) {
                return Optional.empty();
            }
        });
    }

    SecretRotation rotation() {
        return new SecretRotation(deployment, logins.credentials(), logins.application(model.index()));
    }

    /** Returns the application's connection string for the partition's proxy. */
    String proxyUrl(final Duration timeout) {
        return proxyUrl(PackagedDeployment.proxyPort(model.index()), timeout);
    }

    /** Like {@link #proxyUrl(Duration)}, through a port that forwards to the proxy. */
    String proxyUrl(final int port, final Duration timeout) {
        return "fencegate+tcp://127.0.0.1:" + port + query(timeout);
    }

    /** Returns the application's direct connection string. */
    String url(final Duration timeout) {
        return "fencegate://" + PackagedDeployment.SEQUENCER.members() + query(timeout) + "&gateway="
                + joinGateways(Addresses::members);
    }

    private String query(final Duration timeout) {
        return "?timeout=" + timeout.toMillis() + "ms&credentials=" + logins.application(model.index());
    }

    /** The load uses the names of this partition only, so the first address of any other will do. */
    private String joinGateways(final Function<Addresses, String> format) {
        return IntStream.range(0, PartitionModel.COUNT)
                .mapToObj(index -> index == model.index() ? gateway.addresses() : Addresses.local(1, portOf(index)))
                .map(format)
                .collect(Collectors.joining(";"));
    }

    private void stopProxy() {
        if (proxy != null) {
            proxy.stop(true);
        }
    }

    private static int portOf(final int partition) {
        return PORT_FIRST + partition * PORTS_PER_PARTITION;
    }

    /** Returns once the load has no call in progress. */
    void pauseLoad() {
        deployment.await("the load to pause", load::tryPause);
    }

    /** Resumes the load, and returns once a number of further writes are acknowledged. */
    void awaitWrites(final int count) {
        final long target = counts.count(Count.ACKNOWLEDGED) + count;
        load.resume();
        awaitUnderFullLoad(count + " writes to be acknowledged", () -> counts.count(Count.ACKNOWLEDGED) >= target);
    }

    /** Resumes the load, and returns once a take-over, the job and a worker have each succeeded again. */
    void awaitTurns() {
        final long ticks = counts.count(Count.TICKS);
        final long sets = counts.count(Count.LOCK_SETS);
        final long turns = counts.count(Count.TAKE_OVERS);
        load.resume();
        deployment.await("a take-over", () -> counts.count(Count.TAKE_OVERS) > turns);
        deployment.await("the job with a minimum hold time to run", () -> counts.count(Count.TICKS) > ticks);
        deployment.await("a worker to get a permit and a set", () -> counts.count(Count.LOCK_SETS) > sets);
    }

    /** Waits for a condition that writes bring about, and meanwhile lets the load run without rests. */
    void awaitUnderFullLoad(final String what, final BooleanSupplier condition) {
        load.skipRests(true);
        deployment.await(what, condition);
        load.skipRests(false);
    }

    /** Compares the gateway and the followers with the model. */
    void check() {
        pauseLoad();
        gateway.awaitPosition(model.positionLast());
        contents.checkGateway(gateway, model, LogModel.LIVE);
        awaitReaders();
        followers.check(() -> ContentCheck.positionFirst(gateway));
        checkRetained(ContentCheck.positionFirst(gateway));
    }

    private void awaitReaders() {
        final AtomicReference<Optional<String>> lagging = new AtomicReference<>(Optional.empty());
        try {
            deployment.await("the standbys, followers and views to catch up", () -> {
                lagging.set(load.logs().laggingReader());
                return lagging.get().isEmpty();
            });
        } catch (final CommandException failed) {
            throw new CommandException(
                    failed.exitCode(),
                    failed.getMessage() + ", last lagging: " + lagging.get().orElse("none"));
        }
    }

    /** Checks that no history is missing but what retention was allowed to remove. */
    void checkRetained(final long positionFirst) {
        counts.add(Count.TRIMMED, Math.max(0, positionFirst - 1 - counts.count(Count.TRIMMED)));
        if (settings.containsKey(Settings.JOURNAL_RETAIN_LENGTH.name())) {
            model.allowTrim(positionFirst);
        }
        if (positionFirst > model.trimmedBefore()) {
            throw Checks.violation("history starts at position " + positionFirst
                    + ", but retention was to keep everything from " + model.trimmedBefore());
        }
    }

    /** Waits until the sequencer has the gateway's progress up to the last acknowledged write. */
    void awaitReported() {
        probe.awaitReported(gateway, model.positionLast());
    }

    /** Pauses the load, and returns a grant that is fenced after all of its writes. The sequencer knows of those. */
    Grant fenceAndReport() {
        pauseLoad();
        final Grant stale = probe.fence(gateway);
        awaitReported();
        return stale;
    }

    /** Pauses the load, and waits until each of the gateway's journals has every acknowledged record. */
    void awaitCaughtUp() {
        pauseLoad();
        gateway.awaitPosition(model.positionLast());
        for (final Member node : gateway.nodes()) {
            deployment.await(
                    node + " to catch up",
                    () -> ContentCheck.checkJournal(node.journal(), model).positionLast() >= model.positionLast());
        }
    }

    /** Stops the gateway once it has caught up, and has its journals verified. */
    void stopAndVerify() {
        awaitCaughtUp();
        followers.close();
        gateway.stop(gateway.nodes(), true);
        deployment.verify(gateway.nodes().stream().map(Member::journal).toList());
    }

    @Override
    public void close() {
        load.close();
        stopProxy();
        followers.close();
        CloseHelper.closeAll(gateway, previous);
    }
}
