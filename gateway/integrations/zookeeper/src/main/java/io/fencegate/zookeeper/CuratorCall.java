package io.fencegate.zookeeper;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Narrows the exceptions of Curator, which declares {@code Exception} everywhere. */
final class CuratorCall {
    private CuratorCall() {}

    static <T> T run(final String path, final Callable<T> call) throws IOException, InterruptedException {
        try {
            return call.call();
        } catch (final InterruptedException interrupted) {
            throw interrupted;
        } catch (final Exception failure) {
            throw new IOException("ZooKeeper failed at " + path + ": " + failure, failure);
        }
    }
}
