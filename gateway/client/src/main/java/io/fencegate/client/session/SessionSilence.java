package io.fencegate.client.session;

/** Detects a sequencer session in which commands get no response for several attempts. Not thread-safe. */
public final class SessionSilence {
    private static final int SILENT_ATTEMPTS = 3;

    private final RetryTimer timer;
    private boolean isRunning;

    public SessionSilence(final CallTimes times) {
        final long firstNs = times.attemptTimeoutNs() * SILENT_ATTEMPTS;
        timer = new RetryTimer(firstNs, Math.max(firstNs, times.callTimeoutNs()));
    }

    /** Notes an attempt to send a command, even if the transport refused it. */
    public void onOffered(final long nowNs) {
        if (!isRunning) {
            isRunning = true;
            timer.next(nowNs);
        }
    }

    /** Notes any message from the sequencer. */
    public void onReceived() {
        isRunning = false;
        timer.onAnswered();
    }

    /** Notes a new session or leader. */
    public void onNewEpoch() {
        isRunning = false;
    }

    /** Returns true once for each timeout. The next one is longer, unless a message arrives first. */
    public boolean takeTimeout(final long nowNs) {
        final boolean isLate = isRunning && timer.isLate(nowNs);
        isRunning &= !isLate;
        return isLate;
    }
}
