package io.fencegate.tuning;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that the host's time daemon has at least three sources, and that they agree. */
final class TimeSourceCheck {
    private static final int SOURCES_MIN = 3;
    private static final double AGREEMENT_MS = 100;
    private static final double MS_PER_SECOND = 1000;
    private static final int FIELDS = 10;
    private static final String NUMBER = "[+-]?\\d+(\\.\\d+)?";
    private static final String SCOPE = "clocks affect lease timing and audit times, never safety";

    private final HostInfo host;

    private record Source(String name, double offsetMs, boolean isFalseticker) {
        boolean agreesWith(final Source other) {
            return !isFalseticker && !other.isFalseticker && Math.abs(offsetMs - other.offsetMs) <= AGREEMENT_MS;
        }
    }

    TimeSourceCheck(final HostInfo host) {
        this.host = host;
    }

    Finding timeSources() {
        return host.output("chronyc", "-n", "-c", "sources")
                .map(report -> evaluate("chrony", ofChrony(report)))
                .or(() -> host.output("ntpq", "-n", "-p")
                        .filter(report -> report.contains("refid"))
                        .map(report -> evaluate("ntpd", ofNtpd(report))))
                .or(this::timesyncd)
                .orElseGet(() -> finding(false, "no running chrony, ntpd or timesyncd was found"));
    }

    /** timesyncd uses one server at a time, however many are configured. */
    private Optional<Finding> timesyncd() {
        return host.output("timedatectl", "show-timesync", "--property=ServerName", "--value")
                .map(String::strip)
                .map(server ->
                        evaluate("timesyncd", server.isEmpty() ? List.of() : List.of(new Source(server, 0, false))));
    }

    /** The fields are mode, state, name, stratum, poll, reach, last sample, two offsets in seconds, and error. */
    private static List<Source> ofChrony(final String report) {
        return report.lines()
                .map(line -> line.split(","))
                .filter(field -> field.length >= FIELDS && !field[5].equals("0") && field[7].matches(NUMBER))
                .map(field -> new Source(field[2], Double.parseDouble(field[7]) * MS_PER_SECOND, field[1].equals("x")))
                .toList();
    }

    /**
     * After a tally character come remote, refid, stratum, type, when, poll, reach, delay, offset in ms, and jitter.
     */
    private static List<Source> ofNtpd(final String report) {
        return report.lines()
                .filter(line -> !line.isBlank())
                .map(line -> (line.substring(1).strip() + " " + (line.charAt(0) == 'x')).split("\\s+"))
                .filter(field -> field.length > FIELDS && !field[6].equals("0") && field[8].matches(NUMBER))
                .map(field -> new Source(field[0], Double.parseDouble(field[8]), Boolean.parseBoolean(field[FIELDS])))
                .toList();
    }

    private static Finding evaluate(final String daemon, final List<Source> sources) {
        List<Source> agreeing = List.of();
        for (final Source source : sources) {
            final List<Source> group =
                    sources.stream().filter(source::agreesWith).toList();
            agreeing = group.size() > agreeing.size() ? group : agreeing;
        }
        final List<Source> largest = agreeing;
        final String outliers = sources.stream()
                .filter(source -> !largest.contains(source))
                .map(source -> String.format(Locale.ROOT, " outlier=%s(%+.0fms)", source.name, source.offsetMs))
                .collect(Collectors.joining());
        final boolean hasMajority = 2 * largest.size() > sources.size();
        return finding(
                sources.size() >= SOURCES_MIN && outliers.isEmpty(),
                "daemon=" + daemon + " reachable=" + sources.size() + " agreeing=" + largest.size() + " majority="
                        + hasMajority + outliers);
    }

    private static Finding finding(final boolean isGood, final String found) {
        return Finding.of(
                "time-sources",
                isGood ? Health.OK : Health.WARN,
                found + "; " + SCOPE,
                "a wrong time source can be outvoted only by a majority of at least three",
                "run chrony or ntpd with four or more independent servers, and replace any outlier");
    }
}
