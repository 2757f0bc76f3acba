package io.fencegate.proxy.engine;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.Login;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.LoginRefusal;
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

    /** Whether the servers have ended it and refuse its secret, so that its connections must log in again. */
    boolean isLoginEnded;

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
        recentIds = new RecentIds(quota, this::freeRoutes);
        ids = new ClientIds(
                outsideReleases, this::freeRoutes, (id, ended) -> ProxyRelease.askHowEnded(this, id, ended));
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

    private void freeRoutes() {
        if (sequencer.checkSharedSessions()) {
            return;
        }
        final boolean isOutermost = thread.enter();
        try {
            sequencer.drop(System.nanoTime());
        } finally {
            thread.exit(isOutermost);
        }
    }

    /** See {@link SequencerLink#tryDetach}. */
    boolean tryDetach(final long clientId) {
        final boolean isOutermost = thread.enter();
        try {
            return sequencer.tryDetach(clientId);
        } finally {
            thread.exit(isOutermost);
        }
    }

    /** Whether it has no session with the sequencer, which has refused its last login. */
    boolean isRefused() {
        final LoginRefusedException refused = sequencer.loginRefusal();
        return refused != null && refused.refusal() == LoginRefusal.WRONG_CREDENTIALS;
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

    /** Whether it is unused, and either cannot log in, or has been idle and keeps no fence of a live lease. */
    boolean isExpired(final long nowNs) {
        return !isInUse() && (isLoginEnded || writers.isEmpty() && nowNs - usedNs >= context.limits.idleNs());
    }

    long usedNs() {
        return usedNs;
    }
}
