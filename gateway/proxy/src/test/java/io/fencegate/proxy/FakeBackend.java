package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.relay.ProxyStatus;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Page;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.RequestId;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.backend.Upstreams;
import io.fencegate.proxy.relay.FakeUpstreams;
import io.fencegate.testsupport.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows each call to the test's thread, which decides its result. Only logins complete by themselves. */
final class FakeBackend implements Backend {
    final FakeUpstreams servers = new FakeUpstreams();

    static final String SECRET = "correct-horse";

    /** A resource whose reads throw. */
    static final String BROKEN = "broken";

    final Queue<Pending> calls = new ConcurrentLinkedQueue<>();
    final AtomicInteger openCallers = new AtomicInteger();
    volatile String unreachableServer;
    volatile boolean isClosed;
    volatile Runnable onCallerClosed = () -> {};

    /** Runs at the end of a duty cycle with housekeeping, after its replies were written. */
    volatile Runnable onHousekeeping = () -> {};

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** A call that has no result yet. */
    final class Pending {
        private final String text;
        private final Result<Object> result;

        @SuppressWarnings("unchecked")
        Pending(final String text, final Result<?> result) {
            this.text = text;
            this.result = (Result<Object>) result;
        }

        void succeed(final Object value) {
            tasks.add(() -> result.onSuccess(value));
        }

        /** Only for the event loop. */
        void succeedNow(final Object value) {
            result.onSuccess(value);
        }

        void fail(final String verdict, final String message) {
            tasks.add(() -> result.onFailure(new Failure(verdict, message)));
        }
    }

    /** Waits for the next call, which must have this name and these arguments. */
    Pending expect(final String text) {
        final Pending call = Await.value(calls::poll, () -> "the call " + text);
        assertEquals(text, call.text);
        return call;
    }

    void runOnLoop(final Runnable task) {
        tasks.add(task);
    }

    /** Returns once the event loop has run a whole duty cycle after this call. */
    void awaitDutyCycle() {
        for (int i = 0; i < 2; i++) {
            final CompletableFuture<Void> ran = new CompletableFuture<>();
            tasks.add(() -> ran.complete(null));
            Await.until(ran::isDone);
        }
    }

    @Override
    public Caller newCaller() {
        openCallers.incrementAndGet();
        return new FakeCaller();
    }

    @Override
    public int doWork(final long nowNs) {
        final int count = tasks.size();
        for (int i = 0; i < count; i++) {
            tasks.remove().run();
        }
        return count;
    }

    @Override
    public boolean isAwaitingResponse() {
        return false;
    }

    @Override
    public boolean hasWaiters() {
        return true;
    }

    @Override
    public String unreachableServer() {
        onHousekeeping.run();
        return unreachableServer;
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private final class FakeCaller implements Caller {
        private boolean isCallerClosed;

        @Override
        public Upstreams upstreams() {
            return servers;
        }

        @Override
        public void status(final Result<ProxyStatus> result) {
            result.onSuccess(new ProxyStatus("a:1", "ipc", List.of(new ProxyStatus.Port("a:1", "a", "", "down"))));
        }

        @Override
        public void status(final String principal, final String secret, final Result<ProxyStatus> result) {
            if (secret.equals(SECRET)) {
                status(result);
            } else {
                result.onFailure(new Failure("WRONG_CREDENTIALS", "name=" + principal));
            }
        }

        @Override
        public void login(final String principal, final String secret, final Result<Void> result) {
            final Pending login = new Pending("login", result);
            if (secret.equals(SECRET)) {
                login.succeed(null);
            } else {
                login.fail("WRONG_CREDENTIALS", "name=" + principal);
            }
        }

        @Override
        public void acquire(final String name, final long ttlMs, final long waitMs, final Result<Acquired> result) {
            add(result, "acquire", name, ttlMs, waitMs);
        }

        @Override
        public void acquire(
                final String name,
                final long ttlMs,
                final long waitMs,
                final RequestId request,
                final long blockMs,
                final Result<AcquireStatus> result) {
            add(result, "acquire", name, ttlMs, waitMs, request.id(), request.serial(), blockMs);
        }

        @Override
        public void cancel(final String name, final RequestId request, final Result<Void> result) {
            add(result, "cancel", name, request.id(), request.serial());
        }

        @Override
        public void read(
                final String name,
                final Bookmark from,
                final int count,
                final long blockMs,
                final Result<Page> result) {
            add(result, "readAfter", name, from.offset(), count, blockMs);
        }

        @Override
        public void renew(final String ticket, final long ttlMs, final Result<Renewed> result) {
            add(result, "renew", ttlMs == TTL_OF_TICKET ? ticket : ticket + " " + ttlMs);
        }

        @Override
        public void release(final String ticket, final long delayMs, final Result<Void> result) {
            add(result, "release", delayMs == 0 ? ticket : ticket + " " + delayMs);
        }

        @Override
        public void releaseSettled(final String ticket, final Result<Void> result) {
            add(result, "releaseSettled", ticket);
        }

        @Override
        public void lastEnd(final String ticket, final Result<LastEnd> result) {
            add(result, "lastEnd", ticket);
        }

        @Override
        public void append(
                final String ticket,
                final long offset,
                final List<byte[]> payloads,
                final boolean mayBeResent,
                final Result<Long> result) {
            final List<String> texts = payloads.stream()
                    .map(payload -> new String(payload, ISO_8859_1))
                    .toList();
            add(result, "append", ticket, offset, texts);
        }

        @Override
        public void get(final String name, final Result<StoredRecord> result) {
            if (name.equals(BROKEN)) {
                throw new IllegalStateException("a bug");
            }
            add(result, "get", name);
        }

        @Override
        public void read(
                final String name,
                final long offset,
                final int count,
                final long blockMs,
                final Result<List<StoredRecord>> result) {
            add(result, "read", name, offset, count, blockMs);
        }

        @Override
        public void trim(final String ticket, final long before, final boolean isForced, final Result<Void> result) {
            add(result, isForced ? "forceTrim" : "trim", ticket, before);
        }

        @Override
        public void delete(final String ticket, final boolean isOnce, final Result<Void> result) {
            add(result, isOnce ? "deleteOnce" : "delete", ticket);
        }

        @Override
        public void feed(
                final String prefix,
                final FeedBookmark from,
                final int count,
                final long blockMs,
                final Result<FeedPage> result) {
            add(result, "feed", prefix, from, count, blockMs);
        }

        @Override
        public void list(
                final String prefix, final String after, final int count, final Result<List<ResourceInfo>> result) {
            add(result, "list", prefix, after, count);
        }

        @Override
        public void holder(final String name, final Result<InspectedLease> result) {
            add(result, "holder", name);
        }

        @Override
        public void waiters(final String name, final long cursor, final Result<WaiterPage> result) {
            add(result, "waiters", name, cursor);
        }

        @Override
        public void freeSlots(
                final String name, final int permits, final long blockMs, final Result<FreeSlots> result) {
            add(result, "freeSlots", name, permits, blockMs);
        }

        @Override
        public void leases(
                final String prefix, final String after, final int count, final Result<List<InspectedLease>> result) {
            add(result, "leases", prefix, after, count);
        }

        @Override
        public void claims(final String name, final Result<List<Integer>> result) {
            add(result, "claims", name);
        }

        @Override
        public void label(final String label) {
            // The tests with real servers check labels.
        }

        @Override
        public void close() {
            checkOpen();
            isCallerClosed = true;
            openCallers.decrementAndGet();
            onCallerClosed.run();
        }

        private void add(final Result<?> result, final Object... words) {
            checkOpen();
            calls.add(new Pending(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")), result));
        }

        private void checkOpen() {
            if (isCallerClosed) {
                throw new AssertionError("a closed caller is used");
            }
        }
    }
}
