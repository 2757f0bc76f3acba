package io.fencegate.assembly.secret;

import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.RuleSet;
import io.fencegate.core.login.CredentialBook;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The field of a status report with the principals that can read below feature level 8, and that no rule will let read
 * once it has risen. A status port needs no login, so the field has their positions among the sorted names.
 *
 * <p>Stateless.
 */
public final class LosingPrincipals {
    /** The field's name. */
    public static final String FIELD = "losingAccess";

    /** The most principals that the field lists. */
    public static final int COUNT_MAX = 100;

    private LosingPrincipals() {}

    /** Returns the field for the rules of a sequencer below feature level 8, or none if nobody loses all access. */
    public static Map<String, String> fieldOf(final CredentialBook book, final List<AccessRule> rules) {
        final RuleSet upgraded = RuleSet.upgraded(rules);
        final List<Principal> principals =
                book.names().stream().map(Principal::new).toList();
        final String positions = IntStream.range(0, principals.size())
                .filter(i -> upgraded.excludes(principals.get(i), book.prefix(principals.get(i))))
                .limit(COUNT_MAX)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
        return positions.isEmpty() ? Map.of() : Map.of(FIELD, positions);
    }

    /** Returns the names in a field's value, given the principals of the server that has reported it. */
    public static List<String> namesIn(final String value, final CredentialBook book) {
        final List<String> positions = Arrays.asList(value.split(","));
        final List<String> names = List.copyOf(book.names());
        return IntStream.range(0, names.size())
                .filter(i -> positions.contains(Integer.toString(i)))
                .mapToObj(names::get)
                .toList();
    }
}
