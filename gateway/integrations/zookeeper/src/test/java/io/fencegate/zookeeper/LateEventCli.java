package io.fencegate.zookeeper;

import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooKeeperMain;

/**
 * ZooKeeper's CLI as on a busy machine. It prints its connection event on another thread, and here that comes in the middle
 * of the line of {@code ls}, unless the CLI waits for the event before it runs the command.
 */
final class LateEventCli extends PrintStream {
    private static final long DELAY_MAX_MS = 500;

    private final CompletableFuture<Void> listBegun = new CompletableFuture<>();
    private final CompletableFuture<Void> eventPrinted = new CompletableFuture<>();

    private LateEventCli() {
        super(System.out, true);
    }

    public static void main(final String[] args) throws Exception {
        System.setOut(new LateEventCli());
        ZooKeeperMain.main(args);
    }

    @Override
    public void println(final String line) {
        if (line.contains("WATCHER::")) {
            awaitBriefly(listBegun);
            super.println(line);
            eventPrinted.complete(null);
        } else {
            super.println(line);
        }
    }

    @Override
    public PrintStream append(final CharSequence text) {
        super.append(text);
        if ("[".contentEquals(text)) {
            listBegun.complete(null);
            awaitBriefly(eventPrinted);
        }
        return this;
    }

    private static void awaitBriefly(final CompletableFuture<Void> step) {
        step.copy().completeOnTimeout(null, DELAY_MAX_MS, TimeUnit.MILLISECONDS).join();
    }
}
