package io.fencegate.verification.floods;

import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.eventloop.GatewayCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.status.CountersReader;

/**
 * What a gateway has counted, and what memory it holds of its own, at one moment. Immutable.
 *
 * @param sessions that it has
 * @param records in its journal
 * @param memoryBytes heap and off-heap, without mapped files
 * @param answers by verdict
 */
record GatewayFigures(long sessions, long records, long memoryBytes, Map<Verdict, Long> answers) {
    private static final Pattern MEMORY = Pattern.compile("(?m)^RssAnon:\\s+(\\d+) kB$");

    /**
     * Looks at a gateway from outside.
     *
     * @param counters of its media driver
     * @param pid of its process
     * @return its figures now
     */
    static GatewayFigures read(final CountersReader counters, final long pid) {
        final Map<GatewayCounter, Long> levels = new EnumMap<>(GatewayCounter.class);
        final Map<Verdict, Long> answers = new EnumMap<>(Verdict.class);
        counters.forEach((counterId, typeId, key, label) -> {
            final GatewayCounter counter = GatewayCounter.ofTypeId(typeId);
            if (counter == GatewayCounter.SESSIONS || counter == GatewayCounter.JOURNAL_POSITION) {
                levels.put(counter, counters.getCounterValue(counterId));
            } else if (counter == GatewayCounter.RESPONSES) {
                answers.put(Verdict.valueOf(counter.member(label)), counters.getCounterValue(counterId));
            }
        });
        return new GatewayFigures(
                levels.get(GatewayCounter.SESSIONS), levels.get(GatewayCounter.JOURNAL_POSITION), memory(pid), answers);
    }

    private static long memory(final long pid) {
        try {
            final Matcher matcher = MEMORY.matcher(Files.readString(Path.of("/proc", Long.toString(pid), "status")));
            return matcher.find() ? Long.parseLong(matcher.group(1)) << 10 : 0;
        } catch (final IOException gone) {
            throw new UncheckedIOException("the gateway is gone: pid=" + pid, gone);
        }
    }

    /**
     * Answers that were given since, without the successes.
     *
     * @param before earlier figures of the same gateway
     * @return counts by verdict, of those that were given at all
     */
    Map<Verdict, Long> refusedSince(final GatewayFigures before) {
        final Map<Verdict, Long> refused = new TreeMap<>();
        answers.forEach((verdict, count) -> {
            final long since = count - before.answers.getOrDefault(verdict, 0L);
            if (since > 0 && !verdict.isSuccess()) {
                refused.put(verdict, since);
            }
        });
        return refused;
    }
}
