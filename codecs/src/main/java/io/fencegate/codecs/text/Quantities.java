package io.fencegate.codecs.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the durations and sizes of settings, flags and connection strings. Pure functions; any thread. */
public final class Quantities {
    /** The result for text that is malformed, too large, or not a whole number of the base unit. */
    public static final long INVALID = Long.MIN_VALUE;

    /** At most two decimals, because 1.000 is a thousand in many countries. */
    private static final String NUMBER = "(\\d{1,18}(?:\\.\\d{1,2})?)\\h*";

    private static final Pattern DURATION_PART = Pattern.compile(NUMBER + "([a-z]+)\\h*");
    private static final Pattern SIZE = Pattern.compile(NUMBER + "(?:([kmgt])i?)?b?");

    private Quantities() {}

    /** Reads a size in bytes; every unit is a power of 1024. */
    public static long bytes(final String text) {
        final Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return INVALID;
        }
        final int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
        final BigDecimal bytes = times(size.group(1), 1L << 10 * power);
        return exact(power == 0 ? bytes : bytes.setScale(0, RoundingMode.UP));
    }

    /** Reads a duration in milliseconds: ISO 8601, or numbers with units from the largest to the smallest. */
    public static long milliseconds(final String text) {
        final String lower = text.toLowerCase(Locale.ROOT);
        if (lower.startsWith("p")) {
            return lower.matches("p\\d+w") ? milliseconds(lower.substring(1)) : iso(text);
        }
        final Matcher part = DURATION_PART.matcher(lower);
        BigDecimal sum = BigDecimal.ZERO;
        long previousMs = Long.MAX_VALUE;
        while (part.lookingAt()) {
            final long unitMs = unitMs(part.group(2));
            if (unitMs == INVALID || unitMs >= previousMs) {
                return INVALID;
            }
            previousMs = unitMs;
            sum = sum.add(times(part.group(1), unitMs));
            if (part.end() == lower.length()) {
                return exact(sum);
            }
            part.region(part.end(), lower.length());
        }
        return INVALID;
    }

    private static long iso(final String text) {
        try {
            final Duration duration = Duration.parse(text);
            return duration.equals(Duration.ofMillis(duration.toMillis())) ? duration.toMillis() : INVALID;
        } catch (final DateTimeParseException | ArithmeticException invalid) {
            return INVALID;
        }
    }

    private static long unitMs(final String unit) {
        return switch (unit) {
            case "ms", "msec", "millis", "millisecond", "milliseconds" -> 1L;
            case "s", "sec", "secs", "second", "seconds" -> 1_000L;
            case "m", "min", "mins", "minute", "minutes" -> 60_000L;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000L;
            case "d", "day", "days" -> 86_400_000L;
            case "w", "week", "weeks" -> 604_800_000L;
            default -> INVALID;
        };
    }

    private static BigDecimal times(final String number, final long unit) {
        return new BigDecimal(number).multiply(BigDecimal.valueOf(unit));
    }

    private static long exact(final BigDecimal value) {
        try {
            return value.longValueExact();
        } catch (final ArithmeticException inexact) {
            return INVALID;
        }
    }
}
