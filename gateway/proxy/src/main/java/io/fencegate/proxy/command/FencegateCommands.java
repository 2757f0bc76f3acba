package io.fencegate.proxy.command;

import io.fencegate.proxy.backend.Caller;

/** The {@code FG} commands: each reads its arguments and calls the backend. */
final class FencegateCommands {
    private static final int COUNT_DEFAULT = 100;
    private static final int READ_COUNT_MAX = 10_000;
    private static final int LIST_COUNT_MAX = 1_000;

    private FencegateCommands() {}

    static void acquire(final Session session, final Call call, final Arguments arguments) {
        final String name = arguments.name();
        final long ttlMs = arguments.number("ttl-ms");
        final long waitMs = arguments.accept("WAIT") ? arguments.number("WAIT") : 0;
        arguments.end();
        call.markBlocking(waitMs);
        session.caller().acquire(name, ttlMs, waitMs, call.result(Replies::acquired));
    }

    static void renew(final Session session, final Call call, final Arguments arguments) {
        session.caller().renew(session.ticket(arguments.bytes()), call.result(Replies::renewed));
    }

    static void release(final Session session, final Call call, final Arguments arguments) {
        session.caller().release(session.ticket(arguments.bytes()), call.result(Replies::ok));
    }

    static void append(final Session session, final Call call, final Arguments arguments) {
        final String ticket = session.ticket(arguments.bytes());
        final long offset = arguments.accept("*") ? Caller.ANY_OFFSET : arguments.number("the offset");
        session.caller().append(ticket, offset, arguments.rest(), call.result(Replies::offset));
    }

    static void get(final Session session, final Call call, final Arguments arguments) {
        session.caller().get(arguments.name(), call.result(Replies::storedRecord));
    }

    static void read(final Session session, final Call call, final Arguments arguments) {
        final String name = arguments.name();
        final long offset = readOffset(arguments);
        int count = COUNT_DEFAULT;
        long blockMs = 0;
        while (arguments.remaining() > 0) {
            if (arguments.accept("COUNT")) {
                count = (int) arguments.number("COUNT", 1, READ_COUNT_MAX);
            } else if (arguments.accept("BLOCK")) {
                blockMs = arguments.number("BLOCK");
            } else {
                arguments.end();
            }
        }
        call.markBlocking(blockMs);
        session.caller().read(name, offset, count, blockMs, call.result(Replies::storedRecords));
    }

    static void trim(final Session session, final Call call, final Arguments arguments) {
        final String ticket = session.ticket(arguments.bytes());
        final long before = arguments.number("before");
        final boolean isForced = arguments.accept("FORCE");
        arguments.end();
        session.caller().trim(ticket, before, isForced, call.result(Replies::ok));
    }

    static void delete(final Session session, final Call call, final Arguments arguments) {
        session.caller().delete(session.ticket(arguments.bytes()), call.result(Replies::ok));
    }

    static void list(final Session session, final Call call, final Arguments arguments) {
        // Options come in pairs, so a prefix may also be the word COUNT or AFTER.
        final String prefix = arguments.remaining() % 2 == 1 ? arguments.name() : "";
        String after = "";
        int count = COUNT_DEFAULT;
        while (arguments.remaining() > 0) {
            if (arguments.accept("AFTER")) {
                after = arguments.name();
            } else if (arguments.accept("COUNT")) {
                count = (int) arguments.number("COUNT", 1, LIST_COUNT_MAX);
            } else {
                arguments.end();
            }
        }
        final int pageSize = count;
        session.caller().list(prefix, after, count, call.result((out, page) -> Replies.page(out, page, pageSize)));
    }

    static void holder(final Session session, final Call call, final Arguments arguments) {
        session.caller().holder(arguments.name(), call.result(Replies::holder));
    }

    private static long readOffset(final Arguments arguments) {
        if (arguments.accept("FIRST")) {
            return Caller.FIRST_OFFSET;
        }
        return arguments.accept("NEXT") ? Caller.NEXT_OFFSET : arguments.number("the offset");
    }
}
