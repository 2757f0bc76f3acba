package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.connection.engine.callback.ClientLog;
import io.fencegate.client.link.Server;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tracks whether a connection reaches its servers, and logs the changes. Public methods are thread-safe. */
public final class Reachability implements Task {
    /** A shorter gap, as in a failover or while a first session starts, is not an outage. */
    private static final long OUTAGE_MIN_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private enum State {
        REACHED,

        /** A server has had no session since {@link #reachedNs}, which is not long enough for an outage. */
        MISSING,

        /** The outage has been logged, and the observers know of it. */
        OUTAGE
    }

    private final List<Runnable> observers = new ArrayList<>();
    private final ClientLoop loop;
    private final String description;
    private long reachedNs = System.nanoTime();
    private State state = State.REACHED;

    /** The server of the reported outage; null if there is none, or the client itself was discarded. */
    private Server reported;

    private String reportedMessage;
    private boolean wasRefused;
    private long checkedNs = reachedNs;

    /** {@code description} names the connection in the log, and must not hold a secret. */
    public Reachability(final ClientLoop loop, final String description) {
        this.loop = loop;
        this.description = description;
        loop.add(this);
    }

    public boolean isInOutage() {
        return loop.locked(() -> state == State.OUTAGE || !loop.hasConnected());
    }

    /** Runs library code with the loop's mutex: now, after each change, and when the connection closes. */
    public void observe(final Runnable observer) {
        loop.update(() -> {
            observers.add(observer);
            observer.run();
        });
    }

    @Override
    public boolean work(final long nowNs) {
        if (loop.isClosed()) {
            return false;
        }
        final Server server = loop.unreachableServer();
        if (server == null) {
            onReached(nowNs);
        } else if (state == State.REACHED) {
            state = State.MISSING;
            reachedNs = nowNs;
        } else if (nowNs - reachedNs > OUTAGE_MIN_NS + loop.exchangeDelayNs()) {
            reportOutage(server, nowNs);
        }
        return false;
    }

    private void onReached(final long nowNs) {
        if (!loop.hasConnected()) {
            loop.onConnected();
            report(null, Level.INFO, "Connected to Fencegate:");
        } else if (state == State.OUTAGE) {
            final long outageMs = TimeUnit.NANOSECONDS.toMillis(nowNs - reachedNs);
            report(null, Level.INFO, "Reconnected to Fencegate: outageMs=" + outageMs);
            loop.observers().onReconnected();
        }
        state = State.REACHED;
    }

    /** The cause of a proxy's outage can change, as when it returns with a certificate that is not trusted. */
    private void reportOutage(final Server missing, final long nowNs) {
        if (state == State.OUTAGE && nowNs - checkedNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkedNs = nowNs;
        final Server server = loop.lacksProxy() ? Server.PROXY : missing;
        final Throwable cause = loop.connectFailure();
        final boolean isRefused = loop.isLoginRefused(server);
        final String message = (isRefused
                        ? "The login has failed; retrying: server=" + server
                        : "The " + server + " is unreachable; reconnecting: unreachable=" + server)
                + (cause == null ? "" : " cause=\"" + cause.getMessage() + '"');
        if (server != reported
                || isRefused != wasRefused
                || server == Server.PROXY && !message.equals(reportedMessage)) {
            wasRefused = isRefused;
            reportedMessage = message;
            report(server, Level.WARNING, message);
        }
    }

    private void report(final Server server, final Level level, final String message) {
        loop.log().post(level, ClientLog.Topic.CONNECTION, message + " connection=" + description);
        state = level == Level.WARNING ? State.OUTAGE : State.REACHED;
        reported = server;
        observers.forEach(Runnable::run);
    }

    @Override
    public boolean isDone() {
        return loop.isClosed() && observers.isEmpty();
    }

    @Override
    public void onClosing() {
        observers.forEach(Runnable::run);
        observers.clear();
    }

    @Override
    public void onClientGone(final LossReason reason) {
        if (!loop.isClosed() && state != State.OUTAGE && loop.hasConnected()) {
            reachedNs = state == State.REACHED ? System.nanoTime() : reachedNs;
            report(null, Level.WARNING, "Reconnecting to Fencegate, because " + reason.clause() + ":");
        }
    }
}
