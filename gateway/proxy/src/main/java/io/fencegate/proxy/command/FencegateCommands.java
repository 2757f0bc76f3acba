package io.fencegate.proxy.command;

import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.Offsets;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.RequestId;
import java.nio.charset.StandardCharsets;

/** The {@code FG} commands: each reads its arguments and calls the backend. */
final class FencegateCommands {
    static final int COUNT_DEFAULT = 100;

    private static final int ID_LENGTH_MIN = 16;
    private static final int ID_LENGTH_MAX = 128;
    private static final long SERIAL_MAX = (1L << 53) - 1;

    private FencegateCommands() {}

    static void acquire(final Session session, final Call call, final Arguments arguments) {
        final String name = arguments.name();
        final long ttlMs = arguments.number("ttl-ms");
        final long waitMs = arguments.accept("WAIT") ? arguments.number("WAIT") : 0;
        if (arguments.remaining() == 0) {
            if (call.isMultiplexed()) {
                throw new RefusedCommandException("UNSUPPORTED", "after FG.MULTIPLEX, an acquire needs an ID");
            }
            call.markPlainAcquire();
            call.markBlocking(waitMs);
            session.caller().acquire(name, ttlMs, waitMs, call.result(Replies::acquired));
            return;
        }
        final RequestId request = requestId(arguments);
        final long blockMs = arguments.accept("BLOCK") ? arguments.number("BLOCK") : Long.MAX_VALUE;
        arguments.end();
        call.markBlocking(Math.min(waitMs, blockMs));
        session.caller().acquire(name, ttlMs, waitMs, request, blockMs, call.result(Replies::status));
    }

    static void cancel(final Session session, final Call call, final Arguments arguments) {
        final String name = arguments.name();
        final RequestId request = requestId(arguments);
        arguments.end();
        session.caller().cancel(name, request, call.result(Replies::ok));
    }

    private static RequestId requestId(final Arguments arguments) {
        if (!arguments.accept("ID")) {
            arguments.end();
        }
        final byte[] id = arguments.bytes();
        // Two clients with one ID would share a lock, and a short ID is hardly random.
        if (id.length < ID_LENGTH_MIN || id.length > ID_LENGTH_MAX) {
            throw arguments.malformed("the ID must be random, such as a new UUID, and have " + ID_LENGTH_MIN + " to "
                    + ID_LENGTH_MAX + " bytes");
        }
        final long serial = arguments.accept("SERIAL") ? arguments.number("SERIAL", 0, SERIAL_MAX) : 0;
        return new RequestId(new String(id, StandardCharsets.ISO_8859_1), serial);
    }

    static void renew(final Session session, final Call call, final Arguments arguments) {
        final String ticket = session.ticket(arguments.bytes());
        final long ttlMs = arguments.accept("TTL")
                ? arguments.number("TTL", LeaseLimits.TTL_MIN_MS, LeaseLimits.TTL_MAX_MS)
                : Caller.TTL_OF_TICKET;
        arguments.end();
        session.caller().renew(ticket, ttlMs, call.result(Replies::renewed));
    }

    static void release(final Session session, final Call call, final Arguments arguments) {
        final String ticket = session.ticket(arguments.bytes());
        if (arguments.accept("SETTLED")) {
            arguments.end();
            session.caller().releaseSettled(ticket, call.result(Replies::ok));
            return;
        }
        final long delayMs = arguments.accept("AFTER") ? arguments.number("AFTER", 0, LeaseLimits.TTL_MAX_MS) : 0;
        arguments.end();
        session.caller().release(ticket, delayMs, call.result(Replies::ok));
    }

    static void lastEnd(final Session session, final Call call, final Arguments arguments) {
        session.caller().lastEnd(session.ticket(arguments.bytes()), call.result(Replies::lastEnd));
    }

    static void append(final Session session, final Call call, final Arguments arguments) {
        final String ticket = session.ticket(arguments.bytes());
        final long offset = arguments.accept("*") ? Caller.ANY_OFFSET : arguments.number("the offset");
        // Redis libraries resend commands on their own, and cannot multiplex.
        session.caller().append(ticket, offset, arguments.rest(), !call.isMultiplexed(), call.result(Replies::offset));
    }

    static void get(final Session session, final Call call, final Arguments arguments) {
        session.caller().get(arguments.name(), call.result(Replies::storedRecord));
    }

    static void read(final Session session, final Call call, final Arguments arguments) {
        final String name = arguments.name();
        final Bookmark bookmark = arguments.accept("BOOKMARK") ? bookmark(arguments) : null;
        final long offset = bookmark == null ? readOffset(arguments) : 0;
        final ReadOptions options = ReadOptions.parse(call, arguments);
        if (bookmark == null) {
            session.caller()
                    .read(name, offset, options.count(), options.blockMs(), call.result(Replies::storedRecords));
        } else {
            session.caller().read(name, bookmark, options.count(), options.blockMs(), call.result(Replies::records));
        }
    }

    static void trim(final Session session, final Call call, final Arguments arguments) {
        final String ticket = session.ticket(arguments.bytes());
        final long before = arguments.number("before");
        final boolean isForced = arguments.accept("FORCE");
        arguments.end();
        session.caller().trim(ticket, before, isForced, call.result(Replies::ok));
    }

    static void delete(final Session session, final Call call, final Arguments arguments) {
        final String ticket = session.ticket(arguments.bytes());
        final boolean isOnce = arguments.accept("ONCE");
        arguments.end();
        session.caller().delete(ticket, isOnce, call.result(Replies::ok));
    }

    static void list(final Session session, final Call call, final Arguments arguments) {
        final ListOptions list = ListOptions.parse(arguments);
        session.caller()
                .list(
                        list.prefix(),
                        list.after(),
                        list.count(),
                        call.result((out, page) -> Replies.page(out, page, list.count())));
    }

    static void leases(final Session session, final Call call, final Arguments arguments) {
        final ListOptions list = ListOptions.parse(arguments);
        session.caller()
                .leases(
                        list.prefix(),
                        list.after(),
                        list.count(),
                        call.result((out, page) -> Replies.leases(out, page, list.count())));
    }

    static void holder(final Session session, final Call call, final Arguments arguments) {
        session.caller().holder(arguments.name(), call.result(Replies::holder));
    }

    static void waiters(final Session session, final Call call, final Arguments arguments) {
        final String name = arguments.name();
        final long cursor = arguments.accept("AFTER") ? arguments.number("the cursor") : 0;
        arguments.end();
        session.caller().waiters(name, cursor, call.result(Replies::waiters));
    }

    static void freeSlots(final Session session, final Call call, final Arguments arguments) {
        final String name = arguments.name();
        final int permits = (int) arguments.number("permits", 1, SemaphoreNames.PERMITS_MAX);
        final long blockMs = arguments.accept("BLOCK") ? arguments.number("BLOCK", 0, LeaseLimits.WAIT_MAX_MS) : 0;
        arguments.end();
        call.markBlocking(blockMs);
        session.caller().freeSlots(name, permits, blockMs, call.result(Replies::freeSlots));
    }

    static void claims(final Session session, final Call call, final Arguments arguments) {
        session.caller().claims(arguments.name(), call.result(Replies::integers));
    }

    private static long readOffset(final Arguments arguments) {
        if (arguments.accept("FIRST")) {
            return Caller.FIRST_OFFSET;
        }
        return arguments.accept("NEXT") ? Caller.NEXT_OFFSET : arguments.number("the offset");
    }

    private static Bookmark bookmark(final Arguments arguments) {
        if (arguments.accept("FIRST")) {
            return Bookmark.at(Offsets.FIRST);
        }
        if (arguments.accept("NEXT")) {
            return Bookmark.at(Offsets.NEXT);
        }
        if (arguments.isNumber()) {
            return Bookmark.at(arguments.number("the offset"));
        }
        try {
            return Bookmark.parse(arguments.text());
        } catch (final IllegalArgumentException invalid) {
            throw new RefusedCommandException("MALFORMED", invalid.getMessage());
        }
    }
}
