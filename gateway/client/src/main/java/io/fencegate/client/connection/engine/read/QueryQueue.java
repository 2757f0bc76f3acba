package io.fencegate.client.connection.engine.read;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.connection.engine.loop.Task;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Pipelines the queries to one server. Those beyond its window wait, and do not time out while earlier ones make progress.
 * Only the {@code call} methods are thread-safe.
 *
 * @param <T> the response
 */
final class QueryQueue<T> implements Task {
    private final List<Query> queries = new ArrayList<>();
    private final ClientLoop loop;
    private final Server server;
    private final int window;
    private final ToLongFunction<T> tokenOf;
    private long anyProgressNs = System.nanoTime();

    /** A query that has been started on a client. */
    @FunctionalInterface
    interface Request<T> {
        /** Returns the response, or null until it has arrived. */
        T poll();

        /** Returns when it last came closer to its response, but no time before {@code sinceNs}. */
        default long progressNs(final long sinceNs) {
            return sinceNs;
        }

        /** Whether a login delays the response. */
        default boolean isLoggingIn() {
            return false;
        }
    }

    QueryQueue(final ClientLoop loop, final Server server, final int window, final ToLongFunction<T> tokenOf) {
        this.loop = loop;
        this.server = server;
        this.window = window;
        this.tokenOf = tokenOf;
    }

    T call(final String name, final Function<FencegateClient, Request<T>> start) {
        return call(name, Long.MAX_VALUE, start);
    }

    /** Runs a step of a timed acquire. Once {@code waitNs} has passed, a silent server gets only the grace period. */
    T call(final String name, final long waitNs, final Function<FencegateClient, Request<T>> start) {
        final Query query = new Query(name, start);
        loop.locked(() -> {
            loop.checkOpen();
            return queries.add(query);
        });
        loop.callers().cycleUntil(query.result, waitNs);
        if (!Futures.await(query.result, Math.max(0, waitNs - (System.nanoTime() - query.createdNs)))) {
            awaitGrace(query);
        }
        return Futures.join(query.result);
    }

    private void awaitGrace(final Query query) {
        final long startNs = System.nanoTime();
        long leftNs = loop.graceNs();
        while (!Futures.await(query.result, leftNs)) {
            leftNs = loop.locked(() -> query.checkGrace(startNs));
        }
    }

    @Override
    public boolean work(final long nowNs) {
        if (queries.isEmpty()) {
            return false;
        }
        final int sizeBefore = queries.size();
        int running = 0;
        while (running < Math.min(queries.size(), window)) {
            if (queries.get(running).tryComplete(nowNs)) {
                queries.remove(running);
            } else {
                running++;
            }
        }
        return queries.size() < sizeBefore;
    }

    @Override
    public Activity activity() {
        return queries.isEmpty() ? Activity.RESTING : Activity.BUSY;
    }

    @Override
    public boolean isDone() {
        return loop.isClosed() && queries.isEmpty();
    }

    @Override
    public void onClosing() {
        queries.forEach(query -> query.result.completeExceptionally(loop.closedException()));
        queries.clear();
    }

    @Override
    public void onClientGone(final LossReason reason) {
        queries.forEach(query -> query.request = null);
    }

    private final class Query {
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final long createdNs = System.nanoTime();
        private final String name;
        private final Function<FencegateClient, Request<T>> start;
        private Request<T> request;
        private long progressNs = createdNs;

        Query(final String name, final Function<FencegateClient, Request<T>> start) {
            this.name = name;
            this.start = start;
        }

        /** Returns the time until the next check. A query that it gives up stays in the window until its request ends. */
        long checkGrace(final long startNs) {
            final long latestNs = request == null ? anyProgressNs : request.progressNs(progressNs);
            final long leftNs = loop.graceLeftNs(startNs + Math.max(0, latestNs - startNs));
            if (leftNs > 0 || request != null && request.isLoggingIn()) {
                return leftNs > 0 ? leftNs : loop.graceNs();
            }
            result.completeExceptionally(
                    loop.isLoginRefused(server)
                            ? loop.refusedLogin(server, name)
                            : new NotReachableException(
                                    "The wait has ended, and the " + server + " did not respond: unreachable=" + server
                                            + " resource=" + name + ". Check that it is running and reachable.",
                                    loop.connectFailure()));
            return 0;
        }

        boolean tryComplete(final long nowNs) {
            if (request == null && result.isDone()) {
                return true;
            }
            try {
                final T response = poll(nowNs);
                if (response == null) {
                    return false;
                }
                loop.onTokenSeen(name, tokenOf.applyAsLong(response), createdNs);
                result.complete(response);
                anyProgressNs = nowNs;
            } catch (final NotReachableException | IllegalStateException unanswered) {
                result.completeExceptionally(unanswered);
            } catch (final FencegateException refused) {
                result.completeExceptionally(refused);
                anyProgressNs = nowNs;
            }
            return true;
        }

        private T poll(final long nowNs) {
            progressNs = request == null
                    ? progressNs + Math.max(0, anyProgressNs - progressNs)
                    : request.progressNs(progressNs);
            if (nowNs - progressNs > loop.timeoutNs()) {
                throw loop.timedOut(server, name);
            }
            if (!loop.hasClient()) {
                loop.checkFirstLogin();
                return null;
            }
            if (request == null) {
                request = start.apply(loop.client());
            }
            return request.poll();
        }
    }
}
