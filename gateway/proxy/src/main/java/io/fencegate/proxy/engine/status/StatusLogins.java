package io.fencegate.proxy.engine.status;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.link.HostSource;
import io.fencegate.client.login.Login;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.login.LoginProbe;
import io.fencegate.proxy.engine.login.LoginProbes;
import io.fencegate.proxy.engine.login.LoginWorkers;
import io.fencegate.proxy.engine.login.Logins;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Checks the logins that {@code FG.STATUS} carries. One server's consent is enough, so it needs no quorum, and it opens
 * no session. It has a thread of its own, so that wrong secrets do not delay the logins that are in use.
 *
 * <p>Only the event loop calls it.
 */
final class StatusLogins implements AutoCloseable {
    private static final int PENDING_MAX = 8;
    private static final long CLOSE_TIMEOUT_MS = 3000;

    private final List<CompletableFuture<Failure>> pending = new ArrayList<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(LoginWorkers.Worker::new);
    private final ClientConfig config;
    private final LoginProbes probes;

    StatusLogins(final ClientConfig config, final HostSource hosts) {
        this.config = config;
        probes = new LoginProbes(config, hosts);
    }

    /** Starts a check, whose value is why the login has failed, or null. */
    CompletableFuture<Failure> check(final String principal, final String secret) {
        final Login login;
        try {
            login = Login.of(principal, secret);
        } catch (final IllegalArgumentException invalid) {
            return CompletableFuture.completedFuture(Logins.wrongCredentials());
        }
        pending.removeIf(CompletableFuture::isDone);
        if (pending.size() >= PENDING_MAX) {
            return CompletableFuture.completedFuture(
                    Failures.overloaded("Too many logins are being checked: max=" + PENDING_MAX));
        }
        final CompletableFuture<Failure> outcome = new CompletableFuture<>();
        pending.add(outcome);
        probes.add(new LoginProbes.Job(config.withLogin(login), true, probe -> outcome.complete(failureOf(probe))));
        thread.execute(probes::runAll);
        return outcome;
    }

    private static Failure failureOf(final LoginProbe probe) {
        if (probe.isAccepted()) {
            return null;
        }
        return probe.isRefused()
                ? Logins.wrongCredentials()
                : new Failure(Failures.UNREACHABLE, "The proxy reaches no server that can check the login.");
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try (probes) {
            thread.awaitTermination(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
