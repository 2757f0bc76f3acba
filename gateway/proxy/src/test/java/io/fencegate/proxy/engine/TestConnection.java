package io.fencegate.proxy.engine;

import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.Page;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.RequestId;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Starts the calls of one caller.
 *
 * @param backends runs the calls
 * @param caller the connection's state
 */
public record TestConnection(Backends backends, Caller caller) {
    static final long TTL_MS = 600_000;

    private <T> Reply<T> call(final Consumer<Result<T>> start) {
        final Reply<T> reply = new Reply<>(backends);
        start.accept(reply);
        return reply;
    }

    Reply<Void> login(final String principal, final String secret) {
        return call(result -> caller.login(principal, secret, result));
    }

    Reply<Acquired> acquire(final String name, final long ttlMs, final long waitMs) {
        return call(result -> caller.acquire(name, ttlMs, waitMs, result));
    }

    /** Acquires a free lock, and returns its ticket. */
    public String lock(final String name) {
        return acquire(name, TTL_MS, 0).value().ticket();
    }

    Reply<Renewed> renew(final String ticket) {
        return call(result -> caller.renew(ticket, Caller.TTL_OF_TICKET, result));
    }

    Reply<Void> release(final String ticket) {
        return call(result -> caller.release(ticket, 0, result));
    }

    Reply<Void> releaseSettled(final String ticket) {
        return call(result -> caller.releaseSettled(ticket, result));
    }

    Reply<Long> append(final String ticket, final long offset, final String... payloads) {
        final List<byte[]> bytes = Arrays.stream(payloads)
                .map(payload -> payload.getBytes(StandardCharsets.UTF_8))
                .toList();
        return call(result -> caller.append(ticket, offset, bytes, true, result));
    }

    Reply<StoredRecord> get(final String name) {
        return call(result -> caller.get(name, result));
    }

    Reply<List<StoredRecord>> read(final String name, final long offset, final int count, final long blockMs) {
        return call(result -> caller.read(name, offset, count, blockMs, result));
    }

    List<String> texts(final String name) {
        return texts(read(name, Caller.FIRST_OFFSET, Integer.MAX_VALUE, 0));
    }

    static List<String> texts(final Reply<List<StoredRecord>> page) {
        return page.value().stream()
                .map(record -> new String(record.payload(), StandardCharsets.UTF_8))
                .toList();
    }

    Reply<Void> trim(final String ticket, final long before) {
        return call(result -> caller.trim(ticket, before, false, result));
    }

    Reply<Void> forceTrim(final String ticket, final long before) {
        return call(result -> caller.trim(ticket, before, true, result));
    }

    Reply<Void> delete(final String ticket) {
        return call(result -> caller.delete(ticket, false, result));
    }

    Reply<Void> deleteOnce(final String ticket) {
        return call(result -> caller.delete(ticket, true, result));
    }

    Reply<AcquireStatus> acquire(final String name, final long waitMs, final RequestId request, final long blockMs) {
        return call(result -> caller.acquire(name, TTL_MS, waitMs, request, blockMs, result));
    }

    Reply<Void> cancel(final String name, final RequestId request) {
        return call(result -> caller.cancel(name, request, result));
    }

    Reply<Page> read(final String name, final Bookmark from, final int count, final long blockMs) {
        return call(result -> caller.read(name, from, count, blockMs, result));
    }

    Reply<List<ResourceInfo>> list(final String prefix, final String after, final int count) {
        return call(result -> caller.list(prefix, after, count, result));
    }

    public Reply<LeaseState> holder(final String name) {
        return call(result -> caller.holder(
                name,
                new Callbacks<>(lease -> result.onSuccess(lease == null ? null : lease.state()), result::onFailure)));
    }

    Reply<WaiterPage> waiters(final String name, final long cursor) {
        return call(result -> caller.waiters(name, cursor, result));
    }

    Reply<FreeSlots> freeSlots(final String name, final int permits, final long blockMs) {
        return call(result -> caller.freeSlots(name, permits, blockMs, result));
    }

    void awaitWaiters(final String name, final int count) {
        Await.until(() -> holder(name).value().waiters() == count);
    }
}
