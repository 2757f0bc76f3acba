package io.fencegate.core.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the access rules let a principal read and write. */
class RuleSetTest {
    private static final Principal BOB = new Principal("bob");

    /** In byte order. */
    private static final List<String> PREFIXES = List.of("", "a", "aa", "ab", "aba", "b", "ba", "bb", "é", "éa");

    @ParameterizedTest
    @CsvSource({
        "ACQUIRE, true, true",
        "WRITE, true, true",
        "READ, true, false",
        "WATCH, false, false",
        "REVOKE, false, false",
        "OPERATE, false, false"
    })
    void acquireIncludesWriteAndWriteIncludesRead(final Right right, final boolean reads, final boolean writes) {
        final DataRights rights = rightsOf("", new AccessRule("bob", "", right.bit()));

        assertEquals(reads, allows(rights, Right.READ, "orders"));
        assertEquals(writes, allows(rights, Right.WRITE, "orders"));
    }

    @Test
    void withoutRulesOnlyThePrefixOfTheFileLimitsAndWithRulesItGivesNothing() {
        assertTrue(allows(rightsOf("a/"), Right.WRITE, "a/1"));
        assertFalse(allows(rightsOf("a/"), Right.READ, "b/1"));
        assertFalse(allows(rightsOf("a/", new AccessRule("root", "", Right.ALL)), Right.READ, "a/1"));
    }

    @Test
    void thePrefixOfTheFileNarrowsOnlyAWiderRule() {
        final DataRights rights = rightsOf(
                "a/", new AccessRule("*", "", Right.ACQUIRE.bit()), new AccessRule("bob", "b/", Right.READ.bit()));

        assertTrue(allows(rights, Right.WRITE, "a/1"));
        assertTrue(allows(rights, Right.READ, "b/1"));
        assertFalse(allows(rights, Right.WRITE, "b/1"));
        assertFalse(allows(rights, Right.READ, "c/1"));
    }

    @Test
    void lookUpsListsAndComparisonsAgreeWithTheRules() {
        final SplittableRandom random = new SplittableRandom(114);
        DataRights before = DataRights.NONE;
        for (int round = 0; round < 2000; round++) {
            final List<AccessRule> rules = randomRules(random);
            final DataRights rights = new RuleSet(1, rules).rightsOf(BOB, NamePrefix.NONE);
            boolean includesBefore = true;
            for (final String name : PREFIXES) {
                for (final Right right : List.of(Right.READ, Right.WRITE)) {
                    final boolean isGiven = rules.stream()
                            .anyMatch(rule -> !rule.principal().equals("eve")
                                    && name.startsWith(rule.prefix())
                                    && right.isGivenBy(rule.rights()));
                    assertEquals(isGiven, allows(rights, right, name), rules + " " + name);
                    includesBefore &= isGiven || !allows(before, right, name);
                }
                final DirectBuffer next = PREFIXES.subList(PREFIXES.indexOf(name), PREFIXES.size()).stream()
                        .filter(later -> allows(rights, Right.READ, later))
                        .findFirst()
                        .map(RuleSetTest::buffer)
                        .orElse(null);
                assertEquals(next, rights.readableFrom(buffer(name)), rules + " " + name);
            }
            assertEquals(includesBefore, rights.includes(before), rules::toString);
            before = rights;
        }
    }

    private static List<AccessRule> randomRules(final SplittableRandom random) {
        final List<AccessRule> rules = new ArrayList<>(List.of(new AccessRule("eve", "", Right.ALL)));
        Stream.generate(() -> new AccessRule(
                        List.of("bob", "*", "eve").get(random.nextInt(3)),
                        PREFIXES.get(random.nextInt(PREFIXES.size())),
                        Right.values()[random.nextInt(Right.values().length)].bit()))
                .limit(random.nextInt(8))
                .forEach(rules::add);
        return rules;
    }

    private static DataRights rightsOf(final String filePrefix, final AccessRule... rules) {
        return new RuleSet(1, List.of(rules)).rightsOf(BOB, new NamePrefix(filePrefix));
    }

    private static boolean allows(final DataRights rights, final Right right, final String name) {
        return rights.allows(right, buffer(name), 0, buffer(name).capacity());
    }

    private static DirectBuffer buffer(final String text) {
        return new UnsafeBuffer(Utf8.bytes(text));
    }
}
