package io.fencegate.jdbc;

import static io.fencegate.testsupport.TestDatabase.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import io.fencegate.jdbc.FencedTransactions.Work;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.TestDatabase;
import java.io.IOException;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The code of an earlier release creates and fills the table of fences, and holders of both releases then share it. */
@Tag("system")
@ParameterizedClass
@ValueSource(strings = {"1da1b4e5", "a32f0bee7"})
class ReleasedTableTest {
    private static final Path RELEASES = Path.of("../../verification/released");
    private static final Work INCREMENT = connection -> execute(connection, "UPDATE counter SET n = n + 1");

    @Parameter
    private String commit;

    @AutoClose
    private TestDatabase database;

    @AutoClose
    private EmbeddedFencegate servers;

    @AutoClose
    private ReleasedClasses classes;

    private final DataSource source = TestDatabase.dataSource(this::connect);
    private final Release current = FencedTransactions::run;
    private Release released;
    private String tenant;
    private FencegateConnection staleGate;
    private FencegateConnection successorGate;

    /** {@link FencedTransactions#run} of one release. */
    public interface Release {
        void run(DataSource source, HeldLock held, Work work) throws SQLException;
    }

    @ParameterizedTest
    @EnumSource
    void eachReleaseObeysTheOthersFences(final TestDatabase.Kind kind) throws Exception {
        start(kind);

        assertFences(released, current, "orders/é");
        assertFences(current, released, "invoices");

        assertEquals(4, database.execute("SELECT n FROM counter"));

        selectNewTenant("north");
        assertFences(released, current, "north");
        selectNewTenant("south");
        assertFences(current, released, "south");
    }

    /** That needs the same named locks in both releases. */
    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void eachReleaseEndsTheOthersPausedTransaction(final TestDatabase.Kind kind) throws Exception {
        start(kind);

        assertEndsAPausedTransaction(current, released, "orders/é");
        assertEndsAPausedTransaction(released, current, "invoices");

        assertEquals(2, database.execute("SELECT n FROM counter"));
    }

    private void start(final TestDatabase.Kind kind) throws Exception {
        database = TestDatabase.start(kind);
        database.execute("CREATE TABLE counter (n bigint)", "INSERT INTO counter VALUES (0)");
        servers = EmbeddedFencegate.start();
        staleGate = servers.connect();
        successorGate = servers.connect();
        classes = new ReleasedClasses(RELEASES.resolve(commit).resolve("jdbc.jar"));
        final Method run = classes.loadClass(FencedTransactions.class.getName())
                .getMethod("run", DataSource.class, HeldLock.class, Work.class);
        released = MethodHandleProxies.asInterfaceInstance(
                Release.class, MethodHandles.publicLookup().unreflect(run));
    }

    private void selectNewTenant(final String name) throws SQLException {
        database.createSchema(name);
        database.execute("CREATE TABLE " + name + ".counter (n bigint)");
        tenant = name;
    }

    private Connection connect() throws SQLException {
        final Connection connection = DriverManager.getConnection(database.url());
        if (tenant != null) {
            execute(connection, database.sqlToSelectSchema(tenant).replace("LOCAL ", ""));
        }
        return connection;
    }

    private void assertFences(final Release raiser, final Release other, final String name) throws SQLException {
        final HeldLock stale = acquire(staleGate, name);
        final HeldLock successor = takeOver(name);

        raiser.run(source, successor, INCREMENT);

        final String refusal = assertThrows(LockLostException.class, () -> other.run(source, stale, INCREMENT))
                .getMessage();
        assertTrue(refusal.contains("the database has the higher token " + successor.token()), refusal);
        other.run(source, successor, INCREMENT);
    }

    private void assertEndsAPausedTransaction(final Release successor, final Release paused, final String name) {
        final Work overtaken = connection -> {
            execute(connection, "UPDATE counter SET n = 100");
            successor.run(source, takeOver(name), INCREMENT);
        };

        assertThrows(SQLException.class, () -> paused.run(source, acquire(staleGate, name), overtaken));
    }

    /** Without renewals, the holder does not learn that its lease has ended. */
    private static HeldLock acquire(final FencegateConnection gate, final String name) {
        return gate.mutex(name, Duration.ofHours(1))
                .withoutRenewal()
                .acquireAsync()
                .join();
    }

    private HeldLock takeOver(final String name) {
        servers.expireLease(name);
        return acquire(successorGate, name);
    }

    /** Takes this module's classes from the released jar, except for the interface that the test implements. */
    private static final class ReleasedClasses extends URLClassLoader {
        ReleasedClasses(final Path jar) throws IOException {
            super(new URL[] {jar.toUri().toURL()}, Work.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(final String name, final boolean resolve)
                throws ClassNotFoundException {
            if (!name.startsWith(Work.class.getPackageName()) || name.equals(Work.class.getName())) {
                return super.loadClass(name, resolve);
            }
            final Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
