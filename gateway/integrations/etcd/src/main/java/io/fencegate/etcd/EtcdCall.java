package io.fencegate.etcd;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Bounds the calls of jetcd, which by default waits for ever for a server. */
final class EtcdCall {
    private static final long TIMEOUT_SECONDS = 10;

    private EtcdCall() {}

    static <T> T await(final CompletableFuture<T> call) throws IOException, InterruptedException {
        try {
            return call.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (final ExecutionException failure) {
            throw new IOException("etcd failed: " + failure.getCause(), failure.getCause());
        } catch (final TimeoutException silent) {
            throw new IOException("etcd did not respond within " + TIMEOUT_SECONDS + " s", silent);
        } finally {
            call.cancel(false);
        }
    }
}
