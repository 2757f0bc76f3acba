package io.fencegate.assembly.restore;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.AccessRules;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseLimit;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What operators have set in the sequencer, as a backup stores it. It holds no secrets.
 *
 * @param savedAt when it was read from the sequencer
 * @param access the access rules and their revision
 * @param hasReadRight whether they are from feature level 8 or higher, if that makes a difference
 * @param limits empty if they were never changed
 */
public record SequencerRules(Instant savedAt, AccessRules access, boolean hasReadRight, Map<LeaseLimit, Long> limits) {
    /** Marks rules that {@link AccessRule#upgraded} must not change. Only a manifest that needs it has it. */
    private static final String READ_RIGHT = "readRight";

    /** Reads the rules from a sequencer, which needs the right {@code operate}. */
    public static SequencerRules read(final FencegateClient client) {
        final AccessRules access = client.access().rules();
        // The rise of the level changes the revision, if it changes a rule.
        final boolean hasReadRight = isChangedByUpgrade(access)
                && client.access().hasReadRight()
                && client.access().revision() == access.revision();
        final SequencerLimits limits = client.limits().now();
        return new SequencerRules(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                access,
                hasReadRight,
                limits.revision() == 0 ? Map.of() : limits.values());
    }

    /**
     * Parses the result of {@link #lines}.
     *
     * @throws IllegalArgumentException if a line is invalid or of a newer release
     */
    public static SequencerRules parse(final List<String> lines) {
        final List<AccessRule> access = new ArrayList<>();
        final Map<LeaseLimit, Long> limits = new EnumMap<>(LeaseLimit.class);
        Instant savedAt = Instant.EPOCH;
        long revision = 0;
        boolean hasReadRight = false;
        for (final String line : lines) {
            final String[] words = line.split(" ", -1);
            try {
                switch (words[0] + "/" + words.length) {
                    case "savedAt/2" -> savedAt = Instant.parse(words[1]);
                    case "accessRevision/2" -> revision = Long.parseLong(words[1]);
                    case READ_RIGHT + "/1" -> hasReadRight = true;
                    case "limit/3" -> limits.put(limitOf(words[1]), Long.parseLong(words[2]));
                    case "access/4" -> access.add(ruleOf(words));
                    default -> throw new IllegalArgumentException("unknown entry");
                }
            } catch (final IllegalArgumentException | DateTimeParseException invalid) {
                throw new IllegalArgumentException(
                        "the manifest has an entry that is invalid or of a newer release: sequencer " + line, invalid);
            }
        }
        return new SequencerRules(savedAt, new AccessRules(revision, access), hasReadRight, limits);
    }

    /** Returns whether a sequencer's rules are as in a new one: none, or the one that {@code sequencer.operator} creates. */
    public static boolean isInitial(final AccessRules access) {
        return access.revision() <= 1 && access.rules().stream().allMatch(rule -> rule.rights() == Right.ALL);
    }

    /** Returns whether nothing was ever set, so that there is nothing to restore. */
    public boolean isEmpty() {
        return access.rules().isEmpty() && limits.isEmpty();
    }

    /** Returns lines of printable ASCII, for a manifest. */
    public List<String> lines() {
        final List<String> lines =
                new ArrayList<>(List.of("savedAt " + savedAt, "accessRevision " + access.revision()));
        if (hasReadRight && isChangedByUpgrade(access)) {
            lines.add(READ_RIGHT);
        }
        limits.forEach((limit, value) -> lines.add("limit " + limit.label() + " " + value));
        for (final AccessRule rule : access.rules()) {
            lines.add("access " + rule.principal() + " " + rule.rights() + " prefix="
                    + URLEncoder.encode(rule.prefix(), StandardCharsets.UTF_8));
        }
        return lines;
    }

    /** Returns the access rules to give a sequencer, converted if it has a higher feature level than they had. */
    List<AccessRule> rulesFor(final FencegateClient client) {
        return !hasReadRight && isChangedByUpgrade(access) && client.access().hasReadRight()
                ? access.rules().stream().map(AccessRule::upgraded).toList()
                : access.rules();
    }

    private static boolean isChangedByUpgrade(final AccessRules access) {
        return access.rules().stream().anyMatch(rule -> !rule.upgraded().equals(rule));
    }

    private static LeaseLimit limitOf(final String label) {
        return Arrays.stream(LeaseLimit.values())
                .filter(limit -> limit.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown limit"));
    }

    private static AccessRule ruleOf(final String... words) {
        final String prefix = URLDecoder.decode(words[3].replaceFirst("^prefix=", ""), StandardCharsets.UTF_8);
        final AccessRule rule = new AccessRule(words[1], prefix, Integer.parseInt(words[2]));
        if (!rule.isSound()) {
            throw new IllegalArgumentException(AccessRule.RULE);
        }
        return rule;
    }
}
