package io.fencegate.app;

/**
 * What Ctrl-C sends. Who is started in the background of a script is told to ignore SIGINT, and its children are told
 * the same; there SIGTERM stands in, which ends our commands alike.
 */
public final class CtrlC {
    private static final int SIGINT = 2;

    /** Name of the signal without SIG. */
    public static final String SIGNAL = IgnoredSignals.include(SIGINT) ? "TERM" : "INT";

    private CtrlC() {}
}
