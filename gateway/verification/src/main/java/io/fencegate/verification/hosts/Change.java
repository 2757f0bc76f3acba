package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.deployment.Member;
import java.util.List;
import java.util.stream.Stream;

/**
 * One use of {@code fencegate server resize} or {@code replace}. Immutable.
 *
 * @param name for the report, such as {@code 3-to-5}
 * @param steps those that the command announces, in order
 * @param result the first word of the command's output
 * @param arguments those after {@code server}, without the secret
 */
record Change(
        String name,
        List<Member> before,
        List<Member> after,
        List<String> steps,
        String result,
        List<String> arguments) {
    static final List<String> RESIZE_STEPS = List.of("prepare", "copy", "retire", "handover", "start", "remove");
    static final List<String> REPLACE_STEPS = List.of("switch", "stop", "join");

    /** Names the current hosts only if none of them stays, as the manual does. */
    static Change resize(final Hosts hosts, final List<Member> before, final List<Member> after) {
        final List<String> arguments = after.stream().anyMatch(before::contains)
                ? List.of("resize", hosts.listOf(after))
                : List.of("resize", hosts.listOf(after), "--members", hosts.listOf(before));
        return new Change(
                before.size() + "-to-" + after.size(), List.copyOf(before), after, RESIZE_STEPS, "RESIZED", arguments);
    }

    /** The lists differ in one slot. */
    static Change replace(final Hosts hosts, final String name, final List<Member> before, final List<Member> after) {
        final List<String> arguments =
                List.of("replace", hosts.listOf(without(before, after)), hosts.listOf(without(after, before)));
        return new Change(name, List.copyOf(before), after, REPLACE_STEPS, "REPLACED", arguments);
    }

    List<Member> leaving() {
        return without(before, after);
    }

    List<Member> joining() {
        return without(after, before);
    }

    List<Member> all() {
        return Stream.concat(before.stream(), joining().stream()).toList();
    }

    private static List<Member> without(final List<Member> hosts, final List<Member> others) {
        return hosts.stream().filter(host -> !others.contains(host)).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
