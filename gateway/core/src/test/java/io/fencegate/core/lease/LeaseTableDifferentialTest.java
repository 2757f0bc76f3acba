package io.fencegate.core.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LimitChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table and its twin are told the same, in random order, and must say the same; between steps the table goes through
 * snapshots. What is said keeps the safety of tokens and leases.
 */
final class LeaseTableDifferentialTest {
    private static final int STEPS = Boolean.getBoolean("tests.full") ? 120_000 : 40_000;
    private static final int LIVES = 20;
    private static final CachedCommandKind[] KINDS = {
        CachedCommandKind.ACQUIRE, CachedCommandKind.ACQUIRE, CachedCommandKind.ACQUIRE, CachedCommandKind.ACQUIRE,
                CachedCommandKind.ACQUIRE,
        CachedCommandKind.RENEW, CachedCommandKind.RENEW, CachedCommandKind.RENEW, CachedCommandKind.RELEASE,
                CachedCommandKind.RELEASE,
        CachedCommandKind.CANCEL_WAIT, CachedCommandKind.CANCEL_WAIT, CachedCommandKind.REVOKE,
                CachedCommandKind.RAISE_FLOOR, CachedCommandKind.SET_FLOOR
    };
    private static final String[] NAMES = {"a", "b", "aa", "orders/1", "é", "\u0001", ""};
    private static final long[] TTLS = {50, 100, 100, 1_000, 1_000, 20_000, 86_400_000, 49, 86_400_001, Long.MIN_VALUE};
    private static final long[] WAITS = {0, 0, 1, 100, 100, 1_000, 30_000, 86_400_000, -1, Long.MAX_VALUE};

    private static final Principal[] PRINCIPALS = {Principal.ANONYMOUS, new Principal("alice"), new Principal("bob")};

    private final ResponseLog tableLog = new ResponseLog();
    private final ResponseLog twinLog = new ResponseLog();
    private final Set<String> reached = new TreeSet<>();
    private final List<Told> told = new ArrayList<>();
    private final long[] requestIds = new long[7];
    private Random random;
    private ShippedLeaseTable table;
    private PlainLeaseTable twin;
    private LeaseSafety safety;
    private long now;
    private long term;
    private long tokenLast;

    static List<Long> seeds() {
        return Boolean.getBoolean("tests.full") ? List.of(1L, 20261123L) : List.of(1L);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theTableAndItsTwinAgreeAtEveryStepAndAcrossSnapshots(final long seed) {
        random = new Random(seed);
        for (int life = 0; life < LIVES; life++) {
            begin();
            if (life % 2 == 1) {
                beginRules();
            }
            for (int step = 0; step < STEPS / LIVES; step++) {
                final Object action = takeStep();
                final List<String> said = tableLog.take();
                final int stepNow = step;
                final int lifeNow = life;
                final Supplier<String> place =
                        () -> "seed=" + seed + " life=" + lifeNow + " step=" + stepNow + " at " + now + " " + action;
                assertEquals(twinLog.take(), said, place);
                assertEquals(twin.counts(), table.counts(), place);
                said.forEach(line -> reached.add(line.split(" ")[2]));
                said.forEach(line -> safety.onResponse(line, now, place));
            }
        }
        final Set<String> rules = new TreeSet<>(List.of("DESCRIBED", "WATCHING", "UNWATCHED", "EVENT", "WATCH_ENDED"));
        // What is decided before the table, or about keys and rules, has codes of its own.
        EnumSet.allOf(LeaseVerdict.class).stream()
                .filter(verdict -> verdict.code() < 40 || verdict == LeaseVerdict.NOT_ALLOWED)
                .forEach(verdict -> rules.add(verdict.name()));
        assertEquals(rules, reached);
    }

    private void begin() {
        final LeaseLimits limits = limits();
        table = new ShippedLeaseTable(limits, tableLog);
        twin = new PlainLeaseTable(limits, twinLog);
        safety = new LeaseSafety();
        told.clear();
        now = 0;
        term = -1;
        tokenLast = 1;
        nextTerm();
        for (int client = 0; client < requestIds.length; client++) {
            requestIds[client] = random.nextInt(4) == 0 ? Long.MAX_VALUE - 50 : random.nextLong();
        }
    }

    private Object takeStep() {
        now += random.nextInt(10) < 7 ? random.nextInt(3) : random.nextInt(random.nextInt(30) == 0 ? 30_000 : 400);
        final int dice = random.nextInt(1000);
        if (dice < 3) {
            return nextTerm();
        }
        if (dice < 5) {
            return useUpSerials();
        }
        if (dice < 15) {
            table = table.at(now).snapshotAndRestore();
            return "snapshot";
        }
        if (dice < 18 && !table.access().isUnrestricted()) {
            return changeRule();
        }
        if (dice < 24) {
            return changeLimits();
        }
        if (dice < 60) {
            return list();
        }
        if (dice < 75) {
            return describe();
        }
        if (dice < 105) {
            return watchOrNot();
        }
        if (dice < 200) {
            final int workMax = random.nextInt(4) == 0 ? 100 : random.nextInt(3);
            assertEquals(twin.sweep(now, workMax), table.sweep(now, workMax));
            return "sweep work=" + workMax;
        }
        final Told command = dice < 400 && !told.isEmpty() ? repeat() : command();
        assertEquals(command.tell(twin, now), command.tell(table, now));
        return command;
    }

    private String nextTerm() {
        term += 1 + random.nextInt(2);
        table.tokens().onTerm(term);
        twin.tokens().onTerm(term);
        return "term";
    }

    /** Some may do something, and nobody everything. */
    private void beginRules() {
        for (final LeaseRules rules : List.of(table, twin)) {
            rules.access().bootstrap("root");
        }
        for (int i = 0; i < 8; i++) {
            changeRule(true, random.nextInt(3), i % 4 == 0 ? "" : NAMES[random.nextInt(5)], 1 + random.nextInt(7));
        }
    }

    private String changeRule() {
        final boolean isAllowed = random.nextInt(3) > 0;
        final int who = random.nextInt(3);
        return changeRule(isAllowed, who, random.nextBoolean() ? "" : NAMES[random.nextInt(5)], 1 + random.nextInt(7));
    }

    private String changeRule(final boolean isAllowed, final int who, final String prefix, final int rights) {
        final AccessRule rule = new AccessRule(new String[] {"*", "alice", "bob"}[who], prefix, rights);
        for (final LeaseRules rules : List.of(table, twin)) {
            final AccessChange change = new AccessChange(
                    99, rules.access().revision(), rules.access().revision(), isAllowed, rule);
            assertNull(rules.access().change(change, new Principal("root")));
        }
        return "rule=" + rule + " allowed=" + isAllowed;
    }

    private Object changeLimits() {
        final long clientId = random.nextInt(2);
        final LeaseLimits next = limits();
        for (final LeaseRules rules : List.of(table, twin)) {
            final long revision = rules.limits().revision();
            assertNull(rules.limits()
                    .change(new LimitChange(clientId, revision, revision, LeaseLimit.all(next::valueOf))));
        }
        return next;
    }

    private LeaseLimits limits() {
        return new LeaseLimits(
                1 + random.nextInt(4),
                2 + random.nextInt(3),
                5,
                4 + random.nextInt(3),
                3,
                1 + random.nextInt(3),
                1 + random.nextInt(6),
                20_000);
    }

    private String useUpSerials() {
        final long serial = Math.max(Token.SERIAL_MAX - 5, table.tokens().serial());
        for (final LeaseRules rules : List.of(table, twin)) {
            rules.tokens().restore(rules.tokens().termOffset(), term, serial);
        }
        return "serials";
    }

    private String describe() {
        final UnsafeBuffer name = bytes(NAMES[random.nextInt(5)]);
        final DecodedCommand command =
                new DecodedCommand().from(1, 1).by(principal(1)).name(name, 0, name.capacity());
        table.describe(command, now);
        twin.describe(command, now);
        final LastEnd reported = table.lastEnd(command, now);
        final Long endMs = twin.lastEndMs(ResponseLog.text(name, 0, name.capacity()));
        assertTrue(endMs == null || reported.agoMs() <= now - endMs, "an end is hidden");
        if (reported.isExact()) {
            assertEquals(endMs, now - reported.agoMs());
        }
        return "describe";
    }

    private String watchOrNot() {
        final int dice = random.nextInt(8);
        final long client = random.nextInt(3);
        final long request = random.nextInt(2);
        final long session = random.nextInt(4);
        final Principal asking = principal(client);
        final String prefix = dice == 0 ? "a".repeat(129) : NAMES[random.nextInt(3)].substring(0, random.nextInt(2));
        for (final LeaseRules rules : List.of(table, twin)) {
            if (dice == 7) {
                rules.endSession(session);
            } else if (dice > 4) {
                rules.unwatch(new DecodedCommand()
                        .from(client, request + 7)
                        .by(asking)
                        .waitRequestId(request));
            } else {
                final UnsafeBuffer bytes = bytes(prefix);
                rules.watch(
                        new DecodedCommand().from(client, request).by(asking).name(bytes, 0, bytes.capacity()),
                        session);
            }
        }
        return "watch dice=" + dice;
    }

    private String list() {
        final UnsafeBuffer prefix = bytes(random.nextBoolean() ? "" : NAMES[random.nextInt(NAMES.length)]);
        final UnsafeBuffer after = bytes(random.nextBoolean() ? "" : NAMES[random.nextInt(NAMES.length)]);
        final LeasePage page = new LeasePage()
                .prefix(prefix, 0, prefix.capacity())
                .after(after, 0, after.capacity())
                .atMost(random.nextInt(4), 1 + random.nextInt(4));
        final int room = random.nextInt(4);
        assertEquals(pageOf(twin, page, room), pageOf(table, page, room));
        assertEquals(inPages(page, Integer.MAX_VALUE), inPages(page, 1 + random.nextInt(2)));
        return "list";
    }

    private List<String> pageOf(final LeaseRules rules, final LeasePage page, final int room) {
        final List<String> shown = new ArrayList<>();
        final DirectBuffer last = rules.list(page, now, (holder, token, remainingMs, waiters, name, offset, length) -> {
            assertTrue(remainingMs > 0);
            shown.add(ResponseLog.text(name, offset, length) + " " + holder + " " + token + " " + remainingMs + " "
                    + waiters);
            return shown.size() <= room;
        });
        shown.add("last=" + (last == null ? null : ResponseLog.text(last, 0, last.capacity())));
        return shown;
    }

    /** All that is on a page and on those behind it, however few leases each of them may look at. */
    private List<String> inPages(final LeasePage page, final int looksMax) {
        final List<String> shown = new ArrayList<>();
        page.atMost(Integer.MAX_VALUE, looksMax);
        DirectBuffer last = page.after();
        while (last != null) {
            page.after(last, 0, last.capacity());
            last = table.list(
                    page,
                    now,
                    (holder, token, left, waiters, name, at, length) ->
                            shown.add(ResponseLog.text(name, at, length) + " " + token));
        }
        return shown;
    }

    private Told repeat() {
        final int recent = random.nextInt(20) == 0 ? told.size() : Math.min(told.size(), 12);
        return told.get(told.size() - 1 - random.nextInt(recent)).as(random.nextInt(20) == 0 ? 51 : 0);
    }

    private Told command() {
        final int client = random.nextInt(10) == 0 ? 6 : random.nextInt(6);
        final CachedCommandKind kind = KINDS[random.nextInt(KINDS.length)];
        final int skip = random.nextInt(50) == 0 ? 3 : 1;
        requestIds[client] += skip;
        final long clientId = client == 6 && random.nextInt(3) == 0 ? random.nextLong() : client - 2;
        final Told command = new Told(
                principal(clientId),
                kind,
                NAMES[random.nextInt(20) == 0 ? random.nextInt(NAMES.length) : random.nextInt(5)],
                clientId,
                requestIds[client],
                token(kind, clientId),
                kind == CachedCommandKind.RELEASE && random.nextBoolean()
                        ? 0
                        : TTLS[random.nextInt(random.nextInt(10) == 0 ? TTLS.length : 6)],
                WAITS[random.nextInt(random.nextInt(10) == 0 ? WAITS.length : 7)],
                kind == CachedCommandKind.CANCEL_WAIT ? waitRequestId(requestIds[client]) : 0,
                kind == CachedCommandKind.RAISE_FLOOR ? random.nextInt(3) : 0);
        if (random.nextInt(30) > 0) { // Else it is told late, if ever: as a repeat of something never heard.
            told.add(command);
            return command;
        }
        told.add(Math.max(0, told.size() - 3), command);
        return told.get(told.size() - 1);
    }

    /** Mostly one that was sent lately, whatever it asked. */
    private long waitRequestId(final long requestId) {
        final int dice = random.nextInt(12);
        return dice == 0 ? random.nextLong() : dice == 1 ? requestId + random.nextInt(2) : requestId - 1 - dice / 3;
    }

    private long token(final CachedCommandKind kind, final long clientId) {
        return switch (kind) {
            case ACQUIRE, CANCEL_WAIT -> 0;
            case RAISE_FLOOR, SET_FLOOR -> floor();
            default -> token(clientId);
        };
    }

    /** A token of this life, or one that is not far above the next one, or, seldom, any number. */
    private long floor() {
        final long next = table.tokens().leadershipTermId() + table.tokens().termOffset() << Token.SERIAL_BITS
                | Math.min(Token.SERIAL_MAX, table.tokens().serial() + 1);
        final int dice = random.nextInt(100);
        if (dice < 2) {
            return dice == 0 ? random.nextLong() : 0;
        }
        return dice < 12 ? next + (random.nextInt(3) - 1) * (1L << random.nextInt(57)) : next - dice % 3;
    }

    private long token(final long clientId) {
        final int dice = random.nextInt(20);
        if (dice == 0) {
            return random.nextLong();
        }
        return dice < 14 ? safety.tokenOf(clientId) : tokenLast;
    }

    /** Mostly the client's own. */
    private Principal principal(final long clientId) {
        return PRINCIPALS[(int) Math.floorMod(random.nextInt(40) == 0 ? random.nextInt(3) : clientId, 3L)];
    }

    private static UnsafeBuffer bytes(final String name) {
        return new UnsafeBuffer(name.getBytes(StandardCharsets.UTF_8));
    }

    /** A command as it was told, to be told again. */
    private record Told(
            Principal principal,
            CachedCommandKind kind,
            String name,
            long clientId,
            long requestId,
            long token,
            long ttlMs,
            long waitMs,
            long waitRequestId,
            long proof) {
        /** Returns false where the client is another's, and nothing was told. */
        boolean tell(final LeaseRules rules, final long now) {
            if (!rules.isOwner(principal, clientId)) {
                return false;
            }
            final UnsafeBuffer borrowed = bytes("xx" + name + "yy");
            final DecodedCommand command = new DecodedCommand()
                    .from(clientId, requestId)
                    .by(principal)
                    .arguments(token, ttlMs, waitMs)
                    .waitRequestId(waitRequestId)
                    .proven(proof, proof)
                    .name(borrowed, 2, borrowed.capacity() - 4);
            switch (kind) {
                case ACQUIRE -> rules.acquire(command, now);
                case RENEW -> rules.renew(command, now);
                case RELEASE -> rules.release(command, now);
                case CANCEL_WAIT -> rules.cancelWait(command, now);
                case REVOKE -> rules.revoke(command, now);
                case RAISE_FLOOR, SET_FLOOR -> rules.raiseFloor(kind, command, now);
                default -> throw new IllegalStateException(kind.toString());
            }
            borrowed.setMemory(0, borrowed.capacity(), (byte) '?');
            return true;
        }

        Told as(final long ttlMore) {
            return new Told(
                    principal, kind, name, clientId, requestId, token, ttlMs + ttlMore, waitMs, waitRequestId, proof);
        }
    }
}
