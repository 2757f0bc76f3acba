package io.fencegate.assembly.output;

import io.fencegate.testsupport.Await;
import java.util.concurrent.atomic.AtomicBoolean;

/** Waits for the messages that a background thread prints. */
public final class AsideOutput {
    private AsideOutput() {}

    /** Returns once all messages queued so far are printed. */
    public static void awaitPrinted() {
        final AtomicBoolean isPrinted = new AtomicBoolean();
        AsyncOutput.submit(() -> isPrinted.set(true));
        Await.until("the queued messages", isPrinted::get);
    }
}
