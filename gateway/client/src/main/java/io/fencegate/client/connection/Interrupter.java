package io.fencegate.client.connection;

/** Lets other threads interrupt the creating thread until that thread calls {@link #disarm()}. */
final class Interrupter {
    private final Thread thread = Thread.currentThread();
    private boolean isArmed = true;
    private boolean hasFired;

    synchronized void fire() {
        if (isArmed && !hasFired) {
            hasFired = true;
            thread.interrupt();
        }
    }

    /** Also clears an interrupt that this object caused. */
    synchronized void disarm() {
        if (isArmed && hasFired) {
            Thread.interrupted();
        }
        isArmed = false;
    }
}
