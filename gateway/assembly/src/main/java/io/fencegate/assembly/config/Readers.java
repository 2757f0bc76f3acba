package io.fencegate.assembly.config;

import io.aeron.ChannelUri;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.codecs.text.Quantities;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Creates the {@link SettingReader}s for numbers, sizes, durations, choices, addresses and paths. Ranges are inclusive.
 *
 * <p>Thread-safe.
 */
public final class Readers {
    private static final Pattern MONTHS_OR_MINUTES = Pattern.compile("[^Tt]*\\d\\h*M(?![A-Za-z]).*");
    private static final Pattern ENDPOINT = Pattern.compile("(?:\\[[^|?,=\\s]+]|[^|?,=:\\[\\s]+):(\\d{1,5})");

    private static final String CHANNEL_EXPECTED =
            "expected a channel like aeron:ipc or aeron:udp?endpoint=host:port|control=host:port";
    private static final int PORT_MAX = 65_535;
    private static final List<String> SIZES = List.of("64k", "16m", "1g");
    private static final List<String> DURATIONS = List.of("50ms", "2s", "10m", "24h", "7d");

    private Readers() {}

    /** Reads any text. */
    static SettingReader<String> text() {
        return text -> text;
    }

    /** Reads a holder's label, which may be empty. */
    static SettingReader<String> label() {
        return text -> {
            if (!HolderIdentity.isLabel(text)) {
                throw new IllegalArgumentException(HolderIdentity.LABEL_RULE);
            }
            return text;
        };
    }

    /** Reads a whole number. */
    static SettingReader<Integer> integer(final int min, final int max) {
        return text -> {
            final String expected = "expected a whole number from " + min + " to " + max;
            try {
                return (int) within(Long.parseLong(text), min, max, expected);
            } catch (final NumberFormatException notANumber) {
                throw new IllegalArgumentException(expected, notANumber);
            }
        };
    }

    /**
     * Reads a size in bytes, such as {@code 512}, {@code 64k}, {@code 1GB} or {@code 1.5 GiB}. All units are powers of
     * 1024.
     */
    public static SettingReader<Long> size(final long min, final long max) {
        return text -> {
            final String expected = "expected a size like " + examples(SIZES, Quantities::bytes, min, max) + ", from "
                    + formatSize(min) + " to " + formatSize(max);
            return within(Quantities.bytes(text), min, max, expected);
        };
    }

    /**
     * Reads a duration as milliseconds, such as {@code 50ms}, {@code 10 min}, {@code 1h30m}, {@code 2w} or
     * {@code PT30S}.
     */
    public static SettingReader<Long> durationMs(final long minMs, final long maxMs) {
        return text -> {
            final String expected = "expected a duration like "
                    + examples(DURATIONS, Quantities::milliseconds, minMs, maxMs) + ", from " + formatMs(minMs) + " to "
                    + formatMs(maxMs);
            return within(Quantities.milliseconds(text), minMs, maxMs, expected);
        };
    }

    /** Reads the age at which data is deleted: a duration in which {@code M} is refused, because it may mean months. */
    public static SettingReader<Long> retentionMs(final long minMs, final long maxMs) {
        return text -> {
            if (MONTHS_OR_MINUTES.matcher(text).matches()) {
                throw new IllegalArgumentException(
                        "M is ambiguous; write months in days, as 30d, and minutes as 30min");
            }
            return durationMs(minMs, maxMs).read(text);
        };
    }

    /** Reads an enum constant. Case is ignored, and a hyphen matches an underscore. */
    static <E extends Enum<E>> SettingReader<E> choice(final Class<E> type) {
        return text -> {
            final List<String> names = new ArrayList<>();
            for (final E value : type.getEnumConstants()) {
                final String name = value.name().toLowerCase(Locale.ROOT).replace('_', '-');
                if (name.equalsIgnoreCase(text.replace('_', '-'))) {
                    return value;
                }
                names.add(name);
            }
            throw new IllegalArgumentException("expected one of " + String.join(", ", names));
        };
    }

    /** Reads {@code true}, {@code yes} or {@code on}, and {@code false}, {@code no} or {@code off}. */
    static SettingReader<Boolean> bool() {
        return text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw new IllegalArgumentException("expected true or false");
        };
    }

    /** Reads {@code host:port}. */
    static SettingReader<String> endpoint() {
        return text -> {
            if (!isEndpoint(text)) {
                throw new IllegalArgumentException(
                        "expected host:port or [IPv6 address]:port, with a port from 1 to 65535");
            }
            return text;
        };
    }

    /** Reads a host name or address without a port. An IPv6 address may have brackets. */
    static SettingReader<String> host() {
        return text -> {
            if (!text.matches("[\\w.-]+|(\\p{XDigit}*:){2,7}[\\p{XDigit}.]*|\\[(\\p{XDigit}*:){2,7}[\\p{XDigit}.]*]")) {
                throw new IllegalArgumentException("expected a host name or address without a port, such as 0.0.0.0");
            }
            return text;
        };
    }

    /** Reads the {@code host:port} of a listener, where port 0 stands for any free port. */
    static SettingReader<String> listenEndpoint() {
        return text -> {
            if (!isEndpoint(text, 0)) {
                throw new IllegalArgumentException(
                        "expected host:port or [IPv6 address]:port, with a port from 0 to 65535");
            }
            return text;
        };
    }

    /** Reads a sequencer's nodes as {@code 0=host:port,1=host:port}. The list may be empty. */
    static SettingReader<String> numberedEndpoints() {
        return text -> {
            final String[] nodes = text.split("\\h*,\\h*", -1);
            for (int i = 0; i < nodes.length && !text.isEmpty(); i++) {
                final String number = i + "=";
                if (!nodes[i].startsWith(number) || !isEndpoint(nodes[i].substring(number.length()))) {
                    throw new IllegalArgumentException(
                            "expected the nodes as 0=host:port,1=host:port,2=host:port, counted from 0");
                }
            }
            return String.join(",", nodes);
        };
    }

    /** Reads a principal's name. */
    static SettingReader<String> principal() {
        return text -> {
            if (!Principal.isName(text)) {
                throw new IllegalArgumentException(Principal.RULE);
            }
            return text;
        };
    }

    /** Reads an Aeron channel URI. */
    static SettingReader<String> channel() {
        return text -> {
            channelOf(text);
            return text;
        };
    }

    /** Reads a gateway's channel, which may be empty. Commas separate members, and semicolons partitions. */
    static SettingReader<String> gatewayChannel() {
        return text -> {
            if (!text.isEmpty()) {
                final ChannelUri channel = channelOf(text.split(";|,\\s*aeron:", -1)[0].strip());
                if (!channel.isIpc() && (channel.get("endpoint") == null || channel.get("control") == null)) {
                    throw new IllegalArgumentException(CHANNEL_EXPECTED);
                }
                GatewayPlace.partitions(text);
            }
            return text;
        };
    }

    /** Reads a comma-separated list, which may be empty. */
    static <T> SettingReader<List<T>> list(final SettingReader<T> reader) {
        return text -> {
            final List<T> values = new ArrayList<>();
            if (!text.isEmpty()) {
                for (final String part : text.split(",", -1)) {
                    values.add(reader.read(ValueSyntax.trim(part)));
                }
            }
            return List.copyOf(values);
        };
    }

    /** Reads a path and makes it absolute. */
    static SettingReader<Path> path() {
        return text -> {
            try {
                return ValueSyntax.path(text).toAbsolutePath().normalize();
            } catch (final InvalidPathException invalid) {
                throw new IllegalArgumentException("expected a valid path", invalid);
            }
        };
    }

    /** Reads an optional value, which is absent if the text is empty. */
    static <T> SettingReader<Optional<T>> optional(final SettingReader<T> reader) {
        final Function<String, Optional<T>> present = text -> Optional.of(reader.read(text));
        return text -> text.isEmpty() ? Optional.empty() : present.apply(text);
    }

    /** Formats a duration so that {@link #durationMs} can read it. */
    static String formatMs(final long ms) {
        if (ms > 86_400_000 && ms % 86_400_000 == 0) {
            return ms / 86_400_000 + "d";
        }
        if (ms != 0 && ms % 3_600_000 == 0) {
            return ms / 3_600_000 + "h";
        }
        return ms % 1_000 == 0 ? ms / 1_000 + "s" : ms + "ms";
    }

    private static ChannelUri channelOf(final String text) {
        try {
            return ChannelUri.parse(text);
        } catch (final IllegalArgumentException noChannel) {
            throw new IllegalArgumentException(CHANNEL_EXPECTED, noChannel);
        }
    }

    private static boolean isEndpoint(final String text) {
        return isEndpoint(text, 1);
    }

    private static boolean isEndpoint(final String text, final int portMin) {
        final Matcher matcher = ENDPOINT.matcher(text);
        return matcher.matches()
                && Integer.parseInt(matcher.group(1)) >= portMin
                && Integer.parseInt(matcher.group(1)) <= PORT_MAX;
    }

    private static String formatSize(final long bytes) {
        for (int i = 4; i > 0; i--) {
            if (bytes != 0 && bytes % (1L << 10 * i) == 0) {
                return (bytes >> 10 * i) + "?kmgt".substring(i, i + 1);
            }
        }
        return Long.toString(bytes);
    }

    /** Lists the examples that lie in a range. */
    private static String examples(
            final List<String> examples, final ToLongFunction<String> parser, final long min, final long max) {
        return examples.stream()
                .filter(example -> parser.applyAsLong(example) >= min && parser.applyAsLong(example) <= max)
                .collect(Collectors.joining(" or "));
    }

    private static long within(final long value, final long min, final long max, final String expected) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(expected);
        }
        return value;
    }
}
