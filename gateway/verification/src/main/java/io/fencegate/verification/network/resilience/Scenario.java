package io.fencegate.verification.network.resilience;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LineMessage;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.network.resilience.client.RemoteClient;
import io.fencegate.verification.network.resilience.client.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The client activity around one fault. Client A keeps a lease and writes under it, waits for a second lease that B holds,
 * with C queued after it, and watches both. B renews a third lease five times a second, so that there is always an event
 * to watch. Not thread-safe.
 */
final class Scenario {
    private static final int WRITES_AWAITED = 40;
    private static final long WRITE_INTERVAL_US = 5_000;
    private static final long PULSE_INTERVAL_MS = 200;
    private static final long LONG_MS = 600_000;

    /** A response that arrives this soon after a fault may have been sent before it. */
    private static final long IN_FLIGHT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long startedNs = System.nanoTime();
    private final LoopbackDeployment deployment;
    private final Timeouts timeouts;
    private final ChildProcess process;
    private final RemoteClient a;
    private final RemoteClient b;
    private final RemoteClient c;
    private final String prefix;
    private long injectedNs;
    private long removedNs;
    private long finishedNs;
    private long resumedFromNs;
    private boolean isMeasuredFromInjection;
    private boolean isTakenOver;
    private long token;
    private String remark = "";
    private Path replacedJournal;
    private double cpuShare = -1;

    /** Creates the scenario for clients A, B and C. The process is that of A. */
    Scenario(
            final LoopbackDeployment deployment,
            final Timeouts timeouts,
            final ChildProcess process,
            final List<RemoteClient> clients,
            final int number) {
        this.deployment = deployment;
        this.timeouts = timeouts;
        this.process = process;
        a = clients.get(0);
        b = clients.get(1);
        c = clients.get(2);
        prefix = "fault-" + number + "/";
    }

    /** Starts all activity, with the given TTL for the lease that A writes under. */
    void prepare(final long ttlMs) {
        b.send(command("watch", prefix));
        a.send(command("watch", prefix));
        b.await("B's watch", startedNs, report -> report.is("watching"));
        a.await("A's watch", startedNs, report -> report.is("watching"));
        call(b, acquire(queue(), LONG_MS, 0, true), "granted");
        call(a, acquire(queue(), LONG_MS, LONG_MS, false), "queued");
        call(c, acquire(queue(), LONG_MS, LONG_MS, false), "queued");
        token = call(a, acquire(orders(), ttlMs, 0, true), "granted").number("token");
        b.send(command("pulse", pulse()).with("everyMs", PULSE_INTERVAL_MS).with("ttlMs", LONG_MS));
        write(a);
        a.await("a renewal event at A's watch", startedNs, report -> report.is("event", pulse()));
    }

    /** Waits until several writes have been acknowledged since a time. */
    void awaitWrites(final RemoteClient writer, final long fromNs) {
        writer.await(
                "writes to be acknowledged",
                fromNs,
                () -> writer.since(fromNs)
                                .filter(report -> report.is("accepted", orders()))
                                .count()
                        >= WRITES_AWAITED);
    }

    /** B waits until A's lease has expired, and writes. */
    void takeOver() {
        call(b, acquire(orders(), LONG_MS, LONG_MS, true), "granted");
        isTakenOver = true;
        write(b);
    }

    /** B revokes A's lease, and writes. */
    void revoke() {
        call(b, command("revoke", orders()), "revoked");
        isTakenOver = true;
        write(b);
    }

    /** Kills servers, starts them again at once, and waits until A has resumed. */
    void killAndRestart(final List<SupervisedServer> servers) {
        servers.forEach(SupervisedServer::kill);
        onInjected();
        deployment.supervisor().start(servers);
        onRemoved();
        awaitResumedDespiteFault();
    }

    void onInjected() {
        injectedNs = System.nanoTime();
    }

    void onRemoved() {
        removedNs = System.nanoTime();
    }

    /** Waits until A writes, renews and watches again after the fault was removed. */
    void awaitResumed() {
        awaitResumedFrom(removedNs);
    }

    /** Waits until A writes, renews and watches again after the fault was injected, whether or not it persists. */
    void awaitResumedDespiteFault() {
        isMeasuredFromInjection = true;
        awaitResumedFrom(injectedNs + IN_FLIGHT_NS);
    }

    void awaitLost() {
        a.await("A to report its lease as lost", injectedNs, report -> report.is("lost", orders()));
    }

    void awaitStopped() {
        a.await("A's writer to stop with a reason", injectedNs, report -> report.is("stopped", orders()));
    }

    /** Ends all activity: every write gets its outcome, and the second lease passes from B to A and then to C. */
    void finish() {
        finishedNs = System.nanoTime();
        call(a, command("write", orders()).with("everyUs", 0), "idle");
        a.await(
                "every offered write to have an outcome",
                finishedNs,
                () -> count(EventKind.WRITE_CALLED) == count(EventKind.WRITE_ENDED));
        b.send(command("release", queue()));
        await(a, "granted", queue());
        a.send(command("release", queue()));
        await(c, "granted", queue());
        a.await(
                "C's grant at A's watch",
                finishedNs,
                report -> report.is("event", queue()) && report.text("holder").equals(c.clientId()));
        call(c, command("release", queue()), "released");
        if (a.find(startedNs, report -> report.is("lost", orders())).isEmpty()) {
            call(a, command("release", orders()), "released");
        }
        // Once a writer is closed, the history has every write that the journal can hold.
        forget(a, List.of(orders(), queue()));
        forget(c, List.of(queue()));
        forget(b, isTakenOver ? List.of(queue(), pulse(), orders()) : List.of(queue(), pulse()));
        a.send(command("unwatch", prefix));
        b.send(command("unwatch", prefix));
    }

    /** Returns the number of events of a kind in A's history. */
    long count(final EventKind kind) {
        return a.eventsSince(startedNs).filter(event -> event.kind() == kind).count();
    }

    /** Returns the clients' events, followed by the records of the journal that acknowledged A's writes. */
    History history() {
        final List<Event> events = Stream.of(a, b, c)
                .flatMap(client -> client.eventsSince(startedNs))
                .toList();
        return HistoryRecorder.history(events, Durability.PROCESS, journal(), orders()::equals);
    }

    private void write(final RemoteClient writer) {
        final long fromNs = System.nanoTime();
        call(writer, command("open", orders()), "opened");
        writer.send(command("write", orders()).with("everyUs", WRITE_INTERVAL_US));
        awaitWrites(writer, fromNs);
    }

    private void awaitResumedFrom(final long fromNs) {
        resumedFromNs = fromNs;
        a.await("A's writes to be accepted again", fromNs, report -> report.is("accepted", orders()));
        a.await("A's watch to report events again", fromNs, report -> report.is("event", pulse()));
        a.await("A's lease to be renewed again", fromNs, report -> report.is("renewed", orders()));
    }

    private void forget(final RemoteClient client, final List<String> resources) {
        resources.forEach(resource -> client.send(command("forget", resource)));
        resources.forEach(resource -> await(client, "forgotten", resource));
    }

    /** Sends a command, and waits for a report about its resource. */
    private Report call(final RemoteClient client, final LineMessage command, final String word) {
        client.send(command);
        return await(client, word, command.text("resource"));
    }

    private Report await(final RemoteClient client, final String word, final String resource) {
        return client.await(word + " " + resource, startedNs, report -> report.is(word, resource));
    }

    private static LineMessage command(final String word, final String resource) {
        return LineMessage.of(word).with("resource", resource);
    }

    private static LineMessage acquire(final String resource, final long ttlMs, final long waitMs, final boolean keep) {
        return command("acquire", resource)
                .with("ttlMs", ttlMs)
                .with("waitMs", waitMs)
                .with("keep", keep);
    }

    LoopbackDeployment deployment() {
        return deployment;
    }

    Timeouts timeouts() {
        return timeouts;
    }

    /** Returns the process of client A. */
    ChildProcess process() {
        return process;
    }

    RemoteClient a() {
        return a;
    }

    RemoteClient b() {
        return b;
    }

    RemoteClient c() {
        return c;
    }

    /** Returns the resource that A writes to. */
    String orders() {
        return prefix + "orders";
    }

    /** Returns the resource that A waits for. */
    String queue() {
        return prefix + "queue";
    }

    /** Returns the resource that B renews all the time. */
    String pulse() {
        return prefix + "pulse";
    }

    /** Returns the token that A writes with. */
    long token() {
        return token;
    }

    long startedNs() {
        return startedNs;
    }

    /** Returns when the fault was injected, or 0. */
    long injectedNs() {
        return injectedNs;
    }

    /** Returns when {@link #finish} began, or 0. */
    long finishedNs() {
        return finishedNs;
    }

    /** Returns the time from which a report shows that A has resumed, or 0 if it was not expected to. */
    long resumedFromNs() {
        return resumedFromNs;
    }

    /** Returns whether A was expected to resume without the fault being removed first. */
    boolean isMeasuredFromInjection() {
        return isMeasuredFromInjection;
    }

    /** Returns the time from which A's recovery is measured. */
    long measuredFromNs() {
        return isMeasuredFromInjection ? injectedNs : removedNs;
    }

    /** Returns the share of a core that A's process used during the fault, or a negative value if it was not measured. */
    double cpuShare() {
        return cpuShare;
    }

    void cpuShare(final double share) {
        cpuShare = share;
    }

    /** Returns an addition to the timeline, which may be empty. */
    String remark() {
        return remark;
    }

    void remark(final String text) {
        remark = text;
    }

    /** Records where the gateway's earlier journal was moved. */
    void onJournalReplaced(final Path movedTo) {
        replacedJournal = movedTo;
    }

    /** Returns the journal that acknowledged A's writes, which the gateway may no longer have. */
    Path journal() {
        return replacedJournal == null ? deployment.journal() : replacedJournal;
    }
}
