package io.fencegate.proxy.engine;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.Login;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.core.access.Principal;
import java.util.concurrent.TimeUnit;

/** One principal's client, which all of its connections share. */
final class Session {
    /** The limit on commands that await a response, with {@link SequencerCommands}' share above it. */
    static final int ACQUIRES_IN_FLIGHT_MAX = 128;

    private static final long IDLE_POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A poll with this much work may have left responses unread. */
    private static final int BUSY_WORK_COUNT = 16;

    private static final int POLLS_MAX = 32;

    final BackendContext context;
    final FencegateClient client;
    final SequencerLink sequencer;
    final ClientThread thread;
    final Login login;
    final Principal principal;
    final ClientQuota quota;
    final OutsideReleases outsideReleases;
    final RecentIds recentIds;
    final OpenRequests requests = new OpenRequests(this);
    final ClientIds ids;
    final SequencerCommands commands;
    final LeaseWriters writers;
    final LastRecordReads lastRecords;

    /** The scope of the calls that no connection awaits. */
    final Scope background = new Scope(this);

    /** The calls in progress. */
    int calls;

    private int connections;
    private long usedNs;
    private long pollDueNs;

    Session(final BackendContext context, final FencegateClient client, final Login login) {
        this.context = context;
        this.client = client;
        this.login = login;
        principal = login.principal();
        sequencer = client.leaseCalls().link();
        sequencer.engine().window(ACQUIRES_IN_FLIGHT_MAX);
        thread = client.gatewayLinks().get(0).thread();
        quota = new ClientQuota(context::nowNs, () -> LeaseCommands.askLimits(this));
        outsideReleases = new OutsideReleases(quota);
        recentIds = new RecentIds(quota, this::endSequencerSession);
        ids = new ClientIds(
                outsideReleases, this::endSequencerSession, (id, ended) -> ProxyRelease.askHowEnded(this, id, ended));
        commands = new SequencerCommands(sequencer.engine());
        writers = new LeaseWriters(this);
        lastRecords = new LastRecordReads(client);
        usedNs = context.nowNs();
    }

    /** Polls the client, but only now and then while it has no calls. Returns the work count. */
    int poll(final long realNs) {
        if (calls == 0 && pollDueNs != 0 && realNs - pollDueNs < 0) {
            return 0;
        }
        int workCount = commands.admit();
        int polls = 0;
        int polled;
        do {
            polled = client.poll();
            workCount += polled;
        } while (polled >= BUSY_WORK_COUNT && ++polls < POLLS_MAX);
        // A call that ends may leave a message to send, such as the Close of a writer.
        pollDueNs = workCount > 0 || calls > 0 ? 0 : realNs + IDLE_POLL_INTERVAL_NS;
        return workCount + lastRecords.poll();
    }

    private void endSequencerSession() {
        final boolean isOutermost = thread.enter();
        try {
            sequencer.drop(System.nanoTime());
        } finally {
            thread.exit(isOutermost);
        }
    }

    void onConnected() {
        connections++;
    }

    void onDisconnected() {
        connections--;
        usedNs = context.nowNs();
    }

    boolean isInUse() {
        return connections > 0 || calls > 0 || requests.hasAbsentWaiters();
    }

    /** Whether it has been unused for long enough, and keeps no fence of a lease that may be live. */
    boolean isExpired(final long nowNs) {
        return !isInUse() && writers.isEmpty() && nowNs - usedNs >= context.limits.idleNs();
    }

    long usedNs() {
        return usedNs;
    }
}
