package io.fencegate.app.output;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Whether standard output and standard error are terminals, and whether they are coloured.
 *
 * <p>Immutable.
 */
public record Screen(boolean outIsTerminal, boolean errIsTerminal, boolean outHasColors, boolean errHasColors) {
    /** No terminal and no colours, as for files or pipes. */
    static final Screen NONE = new Screen(false, false, false, false);

    /** Inspects this process's outputs. {@code NO_COLOR} and {@code TERM=dumb} disable colours. */
    static Screen ofProcess(final Map<String, String> environment) {
        final boolean out = isTerminal(1);
        final boolean err = isTerminal(2);
        final boolean allowed = environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !environment.getOrDefault("TERM", "").equals("dumb");
        return new Screen(out, err, out && allowed, err && allowed);
    }

    /** Returns a copy with {@code --color} applied. */
    Screen with(final ColorChoice choice) {
        return switch (choice) {
            case AUTO -> this;
            case ALWAYS -> new Screen(outIsTerminal, errIsTerminal, true, true);
            case NEVER -> new Screen(outIsTerminal, errIsTerminal, false, false);
        };
    }

    /** Styles one line for standard output, if that is coloured. */
    public String out(final TextStyle style, final String text) {
        return outHasColors ? style.apply(text) : text;
    }

    /** Styles one line for standard error, if that is coloured. */
    String err(final TextStyle style, final String text) {
        return errHasColors ? style.apply(text) : text;
    }

    /** Uses {@code /proc} if possible, because the JVM cannot check a single stream. */
    private static boolean isTerminal(final int descriptor) {
        final Path link = Path.of("/proc/self/fd/" + descriptor);
        try {
            final String target = Files.readSymbolicLink(link).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (final IOException | UnsupportedOperationException ignored) {
            return hasConsole();
        }
    }

    private static boolean hasConsole() {
        final Console console = System.console();
        return console != null && console.isTerminal();
    }
}
