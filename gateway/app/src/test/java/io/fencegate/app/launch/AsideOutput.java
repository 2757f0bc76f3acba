package io.fencegate.app.launch;

import io.fencegate.app.cli.AsyncOutput;
import io.fencegate.testsupport.Await;
import java.util.concurrent.atomic.AtomicBoolean;

/** Waits for the messages that a background thread prints. */
final class AsideOutput {
    private AsideOutput() {}

    /** Returns once all messages queued so far are printed. */
    static void awaitPrinted() {
        final AtomicBoolean isPrinted = new AtomicBoolean();
        AsyncOutput.submit(() -> isPrinted.set(true));
        Await.until("the queued messages", isPrinted::get);
    }
}
