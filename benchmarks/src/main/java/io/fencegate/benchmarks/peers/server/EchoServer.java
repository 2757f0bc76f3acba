package io.fencegate.benchmarks.peers.server;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.RethrowingErrorHandler;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.benchmarks.local.RawQueue;
import io.fencegate.benchmarks.peers.load.ServerLife;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.tuning.Profile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * A process that appends messages to a Chronicle queue, and echoes them over Aeron IPC. It has the {@code pinned}
 * profile's JVM flags, term buffers and placement: one thread spins on the event loop's core, and the media driver and the
 * write-back run elsewhere.
 */
public final class EchoServer {
    /** The stream of the messages. */
    public static final int PING_STREAM = 9001;

    /** The stream of their echoes. */
    public static final int PONG_STREAM = 9002;

    private static final int FRAGMENTS_MAX = 10;

    /** The longest sleep of a pinned server's conductor. */
    private static final long DRIVER_SLEEP_MS = 4;

    /** Longer than Aeron's default, because each wake-up may take the sender's core. */
    private static final long CLIENT_SLEEP_MS = 100;

    /** A pinned server writes its journal back in segments of this length. */
    private static final long WRITE_BACK_LENGTH = 64L << 20;

    private final ExclusivePublication pongs;
    private final RawQueue queue;
    private final ThreadPoolExecutor writeBack =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    private long dirtyLength;

    /** Call it before the thread is pinned, so that the write-back's thread does not inherit its core. */
    private EchoServer(final ExclusivePublication pongs, final RawQueue queue) {
        this.pongs = pongs;
        this.queue = queue;
        writeBack.prestartCoreThread();
    }

    /** Starts the process with its log and queue in a directory, and waits for it. The caller deletes the Aeron directory. */
    public static ServerProcess start(final Path directory, final String aeronDirectory) throws IOException {
        final Profile pinned = Profile.named("pinned");
        final List<String> command = Programs.ownJava(
                EchoServer.class,
                aeronDirectory,
                directory.resolve("queue").toAbsolutePath().toString());
        command.addAll(1, pinned.jvmArguments());
        command.addAll(1, Programs.aeronFlags(pinned));
        return ServerProcess.start(command, directory, 0, ServerProcess::hasPrintedReady);
    }

    /** Connects to the server's media driver. A poll throws what its handler throws. */
    public static Aeron connect(final String aeronDirectory) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(aeronDirectory)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .idleStrategy(new SleepingMillisIdleStrategy(CLIENT_SLEEP_MS)));
    }

    /** Echoes until the input ends. The arguments are the directories of the media driver and of the queue. */
    public static void main(final String[] args) {
        ServerLife.endWithInput();
        final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(args[0])
                .threadingMode(ThreadingMode.SHARED)
                .asyncExecutorEnabled(false)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy(DRIVER_SLEEP_MS)));
        final Aeron aeron = connect(driver.aeronDirectoryName());
        final Subscription pings = aeron.addSubscription(CommonContext.IPC_CHANNEL, PING_STREAM);
        final ExclusivePublication pongs = aeron.addExclusivePublication(CommonContext.IPC_CHANNEL, PONG_STREAM);
        final FragmentHandler echo = new EchoServer(pongs, new RawQueue(Path.of(args[1])))::onPing;
        PinnedLayout.takeEventLoopCore();
        System.out.println("READY role=echo");
        while (!pings.isClosed()) {
            if (pings.poll(echo, FRAGMENTS_MAX) == 0) {
                Thread.onSpinWait();
            }
        }
    }

    private void onPing(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        queue.append(buffer, offset, length);
        while (pongs.offer(buffer, offset, length) < 0) {
            Thread.onSpinWait();
        }
        dirtyLength += length;
        if (dirtyLength >= WRITE_BACK_LENGTH) {
            dirtyLength = 0;
            startWriteBack();
        }
    }

    private void startWriteBack() {
        try {
            final FileChannel file = queue.file();
            writeBack.execute(() -> force(file));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void force(final FileChannel file) {
        try (file) {
            file.force(false);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
