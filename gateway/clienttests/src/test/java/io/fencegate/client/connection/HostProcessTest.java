package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.Jvm;
import java.io.File;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A connection in an application that starts early or is unloaded. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
@Tag("aeron")
class HostProcessTest {
    @TempDir
    Path directory;

    @Test
    void connectWaitsForTheLocalServer(final EmbeddedFencegate kit) throws Exception {
        final String url = "fencegate:local?dir=" + directory;
        assertTrue(assertThrows(NotReachableException.class, () -> FencegateConnection.connect(url + "&timeout=100ms"))
                .getMessage()
                .contains("No Fencegate is running"));
        final Path published = kit.journalDirectory().resolveSibling("endpoints.properties");
        final Future<FencegateConnection> early = whenRetrying(() -> FencegateConnection.connect(url + "&timeout=60s"));
        Files.move(
                Files.copy(published, directory.resolve("copy")),
                directory.resolve("endpoints.properties"),
                StandardCopyOption.ATOMIC_MOVE);
        try (FencegateConnection gate = early.get()) {
            assertTrue(gate.lock("early").tryLock());
        }
    }

    @Test
    @Tag("full")
    void connectWaitsForANameToResolve(final EmbeddedFencegate kit) throws Exception {
        final Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        run(
                LateName.class,
                kit.udpUrl().replace("127.0.0.1", "late.test") + "&timeout=60s",
                "-Djdk.net.hosts.file=" + hosts,
                "-Dsun.net.inetaddr.negative.ttl=0");
    }

    /** The JDK's method handles cache a record's type softly, which is no leak. */
    @Test
    void aClosedConnectionFreesItsClassLoader(final EmbeddedFencegate kit) throws Exception {
        run(Unloading.class, kit.udpUrl(), "-XX:SoftRefLRUPolicyMSPerMB=0");
    }

    @Test
    void logsNeedNoOtherJvmFlag(final EmbeddedFencegate kit) throws Exception {
        run(OneFlag.class, kit.url());
    }

    private void run(final Class<?> main, final String url, final String... flags) throws Exception {
        HostProcess.run(directory, main, url, flags);
    }

    /** Starts a connect, and returns once its first attempt has failed. */
    private static Future<FencegateConnection> whenRetrying(final Callable<FencegateConnection> connect)
            throws InterruptedException {
        final Future<FencegateConnection> connecting = Background.spawn(connect);
        Await.until(() -> connecting.isDone()
                || Thread.getAllStackTraces().values().stream().anyMatch(HostProcessTest::isPausedInConnect));
        return connecting;
    }

    private static boolean isPausedInConnect(final StackTraceElement[] stack) {
        return stack.length > 2
                && stack[1].getMethodName().equals("parkNanos")
                && stack[2].getMethodName().equals("connect");
    }

    /** Adds the servers' name to its hosts file while it connects. */
    static final class LateName {
        private LateName() {}

        public static void main(final String[] args) throws Exception {
            final Future<FencegateConnection> early = whenRetrying(() -> FencegateConnection.connect(args[0]));
            try (FencegateConnection background = FencegateConnection.connectInBackground(args[0])) {
                assertThrows(
                        NotReachableException.class,
                        () -> background.lock("late").tryLock(1, TimeUnit.MILLISECONDS));
                Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "127.0.0.1 localhost late.test\n");
                try (FencegateConnection gate = early.get();
                        HeldLock held = gate.lock("late").acquire()) {
                    held.write(bytes("a"));
                }
                background.lock("late").acquire().write(bytes("b"));
            }
        }
    }

    /** Checksums payloads that arrive off the heap: a short fetched record, and a batch from a direct buffer. */
    static final class OneFlag {
        private OneFlag() {}

        public static void main(final String[] args) throws Exception {
            try (FencegateConnection gate = FencegateConnection.connect(args[0]);
                    HeldLock held = gate.lock("flag").acquire()) {
                held.write(bytes("a"));
                assertEquals(1, gate.read("flag", 0, record -> assertEquals("a", record.text())));
            }
            assertTrue(new Batch().add(new UnsafeBuffer(ByteBuffer.allocateDirect(8)), 0, 8));
        }
    }

    /** Runs {@link Application} on its main thread in a class loader of its own, as an application server does. */
    static final class Unloading {
        private Unloading() {}

        public static void main(final String[] args) throws Exception {
            final Reference<ClassLoader> loader = deploy(args[0]);
            Await.until(() -> {
                System.gc();
                return loader.refersTo(null);
            });
        }

        private static Reference<ClassLoader> deploy(final String url) throws Exception {
            final List<URL> path = new ArrayList<>();
            for (final String entry : Jvm.CLASS_PATH.split(File.pathSeparator)) {
                path.add(Path.of(entry).toUri().toURL());
            }
            try (URLClassLoader loader =
                    new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                Thread.currentThread().setContextClassLoader(loader);
                final Method start =
                        loader.loadClass(Application.class.getName()).getDeclaredMethod("start", String.class);
                start.setAccessible(true);
                start.invoke(null, url);
                Thread.currentThread().setContextClassLoader(null);
                return new WeakReference<>(loader);
            }
        }
    }

    /** Uses each part of the API once. */
    static final class Application {
        private Application() {}

        static void start(final String url) throws Exception {
            try (FencegateConnection gate = FencegateConnection.connect(url).onStateChange(state -> {})) {
                gate.election("unload").observe(leader -> {});
                gate.election("unload").runAsLeader(held -> held.write(bytes("a")));
                gate.election("unload").join(held -> {});
                try (HeldLock held = gate.mutex("unload-async")
                        .tryAcquireAsync(Duration.ofHours(1))
                        .get()
                        .orElseThrow()) {
                    held.writeAsync(bytes("b")).get();
                    held.read();
                }
                queryASilentHost();
            }
        }

        /** Uses a timer and the methods of a record, as {@code gateway=auto} and a login do. */
        private static void queryASilentHost() throws Exception {
            try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                final HostPort host = new HostPort("localhost", silent.getLocalPort());
                assertEquals(host, HostPort.parse("host", host.toString(), 0));
                assertEquals(
                        "no response",
                        StatusQuery.start(host, Duration.ofMillis(10))
                                .handle((report, failure) -> StatusQuery.reasonOf(failure))
                                .get());
            }
        }
    }
}
