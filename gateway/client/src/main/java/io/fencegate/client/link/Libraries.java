package io.fencegate.client.link;

import io.fencegate.transport.driver.DriverExecutor;
import io.fencegate.transport.driver.DriverInternals;
import java.security.CodeSource;
import java.util.concurrent.ThreadFactory;

/**
 * Detects an Agrona or Aeron that the client cannot work with, and explains linkage errors. It looks for methods and not
 * for version numbers, which a shaded jar does not keep.
 */
public final class Libraries {
    private static final String AGRONA = "org.agrona.SystemUtil";
    private static final String AERON = "io.aeron.Aeron";
    private static final String CLUSTER = "io.aeron.cluster.client.AeronCluster";
    private static final String DRIVER = "io.aeron.driver.MediaDriver";

    private Libraries() {}

    /** Throws an {@link IllegalStateException} if Agrona is missing, or too old for Aeron's client. */
    public static void checkAgrona() {
        require(AGRONA, "formatDuration", long.class);
    }

    /** Throws an {@link IllegalStateException} if Aeron's cluster client is missing or too old. */
    public static void checkClusterClient() {
        require(CLUSTER + "$Context", "newLeaderTimeoutNs", long.class);
    }

    /** Throws an {@link IllegalStateException} if Aeron's media driver is missing, too old or too new to embed. */
    public static void checkDriver() {
        require(DRIVER + "$Context", DriverExecutor.THREAD_FACTORY_SETTER, ThreadFactory.class);
        try {
            DriverInternals.check();
        } catch (final IllegalStateException | LinkageError incompatible) {
            throw explain(incompatible);
        }
    }

    /** Returns an exception that names the error, the libraries in use and the remedy. */
    public static IllegalStateException explain(final Throwable error) {
        if (OutOfMemory.isAftermath(error)) {
            return new IllegalStateException(
                    "Fencegate needs code that became unusable, probably when the JVM ran out of memory: error=\""
                            + error + "\". Restart the JVM.",
                    error);
        }
        return new IllegalStateException(
                "Fencegate cannot work with the libraries on the class path: error=\"" + error + '"'
                        + (error.getCause() == null ? "" : " cause=\"" + error.getCause() + '"')
                        + " agrona=" + origin(AGRONA) + " aeronClient=" + origin(AERON) + " aeronCluster="
                        + origin(CLUSTER) + " aeronDriver=" + origin(DRIVER)
                        + ". Import fencegate-bom to get the tested versions, and exclude aeron-all, which contains"
                        + " its own Agrona.",
                error);
    }

    private static void require(final String type, final String method, final Class<?> parameter) {
        try {
            load(type).getMethod(method, parameter);
        } catch (final ReflectiveOperationException | LinkageError incompatible) {
            throw explain(incompatible);
        }
    }

    private static String origin(final String type) {
        try {
            final CodeSource source = load(type).getProtectionDomain().getCodeSource();
            return source == null ? "unknown" : String.valueOf(source.getLocation());
        } catch (final ClassNotFoundException | LinkageError missing) {
            return "missing";
        }
    }

    private static Class<?> load(final String type) throws ClassNotFoundException {
        return Class.forName(type, false, Libraries.class.getClassLoader());
    }
}
