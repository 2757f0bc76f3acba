package io.fencegate.app.audit;

import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.report.Wait;
import java.util.function.Function;

/** Shows on a terminal how far a long scan has got. Not thread-safe. */
final class ScanProgress {
    private static final long PERCENT = 100;

    private final Function<String, Wait> indicators;
    private Wait shown;

    ScanProgress(final Terminal terminal) {
        this(message -> terminal.screen().errIsTerminal() ? Progress.start(terminal, message) : Wait.IGNORED);
    }

    ScanProgress(final Function<String, Wait> indicators) {
        this.indicators = indicators;
    }

    void onRead(final long first, final long position, final long last) {
        final long percent = Math.clamp(PERCENT * (position - first) / Math.max(1, last - first), 0, PERCENT);
        show("reading the journal: position=" + position + " done=" + percent + "%");
    }

    void show(final String message) {
        if (shown == null) {
            shown = indicators.apply(message);
        } else {
            shown.update(message);
        }
    }

    /** Erases the line, so that something else can be printed. It comes back if the scan goes on for long. */
    void erase() {
        if (shown != null) {
            shown.close();
            shown = null;
        }
    }
}
