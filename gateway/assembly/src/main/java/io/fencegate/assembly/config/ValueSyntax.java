package io.fencegate.assembly.config;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Quotes, trailing comments and {@code ~} in values. The text alone decides what a value means. Earlier releases
 * used a path as it was written, so a path that exists under such a name is refused: data may be stored there.
 *
 * <p>Any thread; looks up whether files exist.
 */
public final class ValueSyntax {
    private static final String QUOTES = "\"'\u201c\u201e\u2018";
    private static final Pattern QUOTED =
            Pattern.compile("(?s)(\".*?\"|'.*?'|\u201c.*?\u201d|\u2018.*?\u2019)(?:\\h+#.*)?");
    // The look-behinds keep a search from starting again at each character of a long run of spaces.
    private static final Pattern COMMENT = Pattern.compile("(?s)(?:^|(?<!\\h)\\h+)#.*");
    private static final Pattern PATH_COMMENT = Pattern.compile("(?s)(?:^|(?<!\\h)\\h+)#(?:\\h.*|$)");
    private static final Pattern POSSIBLE_COMMENT = Pattern.compile("(?:^|\\h)[#;]|\\h//|[#;]\\h|;$");
    private static final Pattern VARIABLE = Pattern.compile("^\\$\\w|\\$\\{");
    private static final Pattern PADDING = Pattern.compile("^[\\h\\s\u200b]+|(?<![\\h\\s\u200b])[\\h\\s\u200b]+$");

    private ValueSyntax() {}

    /** Returns a setting's value without quotes and comment; throws ConfigurationException if it is ambiguous. */
    static String value(final String origin, final String name, final String written) {
        final boolean isPath = isPath(name);
        final String text = trim(written);
        final Matcher quoted = QUOTED.matcher(text);
        final boolean isQuoted = quoted.matches();
        final String value = isQuoted
                ? inside(quoted)
                : (isPath ? PATH_COMMENT : COMMENT).matcher(text).replaceFirst("");
        try {
            if (isPath && !isQuoted && POSSIBLE_COMMENT.matcher(value).find()) {
                throw new IllegalArgumentException("cannot distinguish the path from a comment;"
                        + " quote the path, or move the comment to its own line");
            }
            if (isPath && !value.equals(written.trim())) {
                refuseIfExists(written.trim());
            }
            return isPath && AeronSettings.isAeronSetting(name) ? path(value).toString() : value;
        } catch (final IllegalArgumentException invalid) {
            throw new ConfigurationException(name + "=" + text + " (" + origin + "): " + invalid.getMessage());
        }
    }

    /** Removes white space at both ends, including the invisible kinds that come with pasted text. */
    static String trim(final String text) {
        return PADDING.matcher(text).replaceAll("");
    }

    /**
     * Parses a path, which may be relative: removes quotes around it, and expands a leading {@code ~}.
     *
     * @throws IllegalArgumentException for an unmatched quote, {@code ~user} or a variable
     */
    public static Path path(final String written) {
        if (startsWithQuote(written) || written.startsWith("~")) {
            refuseIfExists(written);
        }
        final Matcher quoted = QUOTED.matcher(written);
        if (quoted.matches()) {
            return path(inside(quoted));
        }
        if (startsWithQuote(written)) {
            throw new IllegalArgumentException("expected a closing quote at the end of the path");
        }
        if (VARIABLE.matcher(written).find()) {
            throw new IllegalArgumentException("variables are not expanded; write the full path");
        }
        if (!written.startsWith("~")) {
            return Path.of(written);
        }
        final String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        if (!home.startsWith("/") || written.length() > 1 && written.charAt(1) != '/') {
            throw new IllegalArgumentException(
                    "only ~/ is expanded, and only with a home directory; write the full path");
        }
        return Path.of(home, written.substring(1));
    }

    /** Formats a value for a properties file, so that it loads unchanged. */
    public static String format(final String value) {
        final String escaped = value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
        if (!startsWithQuote(value) && !POSSIBLE_COMMENT.matcher(value).find() && value.equals(trim(value))) {
            return escaped;
        }
        final char quote = value.contains("\"") ? '\'' : '"';
        return quote + escaped + quote;
    }

    private static boolean isPath(final String name) {
        return name.endsWith(".directory")
                || name.endsWith(".dir")
                || name.endsWith(".file")
                || name.startsWith("proxy.tls.");
    }

    private static boolean startsWithQuote(final String text) {
        return !text.isEmpty() && QUOTES.indexOf(text.charAt(0)) >= 0;
    }

    private static String inside(final Matcher quoted) {
        return quoted.group(1).substring(1, quoted.group(1).length() - 1);
    }

    private static void refuseIfExists(final String written) {
        if (new File(written).exists()) {
            throw new IllegalArgumentException("a path of exactly that name exists, but the text means another one;"
                    + " write the full path that you mean, in quotes");
        }
    }
}
