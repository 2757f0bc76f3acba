package io.fencegate.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.agrona.IoUtil;

/**
 * A server of Debian's PostgreSQL or MariaDB on a loopback port. Its user {@code app} has rights on one database only.
 * Starting one that is not installed skips the test.
 */
public final class TestDatabase implements AutoCloseable {
    private final Path directory = Files.createTempDirectory(Path.of("/tmp"), "fencegate-sql-");
    private final int port = TestPorts.free();
    private final Kind kind;

    private Process server;
    private Process pooler;
    private String adminUrl;
    private String url;

    /** The database products. */
    public enum Kind {
        POSTGRESQL,
        MARIADB
    }

    private TestDatabase(final Kind kind) throws IOException {
        this.kind = kind;
    }

    public static TestDatabase start(final Kind kind) throws IOException, InterruptedException, SQLException {
        final Path program = kind == Kind.POSTGRESQL ? postgres() : Path.of("/usr/sbin/mariadbd");
        assumeTrue(Files.isExecutable(program), kind + " is not installed");
        final TestDatabase database = new TestDatabase(kind);
        try {
            if (isRoot()) {
                Files.setOwner(
                        database.directory,
                        program.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
            }
            if (kind == Kind.POSTGRESQL) {
                database.startPostgres(program);
            } else {
                database.startMariaDb(program);
            }
            return database;
        } catch (final IOException | InterruptedException | SQLException | AssertionError failure) {
            database.close();
            throw failure;
        }
    }

    public String url() {
        return url;
    }

    /** Starts Debian's PgBouncer in transaction mode, and returns the URL that leads through it. */
    public String startPooler() throws IOException {
        final Path program = Path.of("/usr/sbin/pgbouncer");
        assumeTrue(Files.isExecutable(program), "PgBouncer is not installed");
        final int poolerPort = TestPorts.free();
        final Path settings = Files.writeString(directory.resolve("pooler.ini"), """
                [databases]
                app = host=127.0.0.1 port=%s user=app
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %s
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                ignore_startup_parameters = extra_float_digits
                """.formatted(port, poolerPort));
        Files.setOwner(settings, Files.getOwner(directory));
        pooler = launch(program.toString(), settings.toString());
        final String pooled = "jdbc:postgresql://127.0.0.1:" + poolerPort + "/app?user=app&prepareThreshold=0";
        awaitStart(pooler, pooled);
        return pooled;
    }

    /** Creates a schema for the user, which MariaDB calls a database. Returns a URL that has it as its default. */
    public String createSchema(final String name) throws SQLException {
        if (kind == Kind.POSTGRESQL) {
            execute("CREATE SCHEMA " + name);
            return url + "&currentSchema=" + name;
        }
        administer("CREATE DATABASE " + name, "GRANT ALL ON " + name + ".* TO app");
        return url.replace("/app?", "/" + name + "?");
    }

    /**
     * Creates a user with a schema of its own and the rights on one of {@code app}'s tables, and returns its URL. Neither
     * user has rights in the other's schema.
     */
    public String createLogin(final String name, final String table) throws SQLException {
        administer("CREATE USER " + name);
        if (kind == Kind.POSTGRESQL) {
            administer("GRANT CREATE ON DATABASE app TO " + name);
            execute("GRANT ALL ON " + table + " TO " + name);
            final String own = url.replace("user=app", "user=" + name);
            try (Connection connection = DriverManager.getConnection(own)) {
                execute(connection, "CREATE SCHEMA " + name);
            }
            return own;
        }
        administer("CREATE DATABASE " + name, "GRANT ALL ON " + name + ".* TO " + name);
        administer("GRANT ALL ON " + table + " TO " + name);
        return url.replace("/app?user=app", "/" + name + "?user=" + name);
    }

    /** Creates a role for the user, which has rights on one table only. */
    public void createRole(final String name, final String schema, final String table) throws SQLException {
        administer("CREATE ROLE " + name, "GRANT " + name + " TO app");
        final String grant = "GRANT ALL ON " + schema + "." + table + " TO " + name;
        if (kind == Kind.POSTGRESQL) {
            execute(grant, "GRANT USAGE ON SCHEMA " + schema + " TO " + name);
        } else {
            administer(grant);
        }
    }

    public String sqlToSelectSchema(final String name) {
        return (kind == Kind.POSTGRESQL ? "SET LOCAL search_path = " : "USE ") + name;
    }

    public String sqlToSelectRole(final String name) {
        return (kind == Kind.POSTGRESQL ? "SET LOCAL ROLE " : "SET ROLE ") + name;
    }

    /** Returns a data source whose connections come from a function. */
    public static DataSource dataSource(final Callable<Connection> connections) {
        final InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "getConnection" -> connections.call();
            case "hashCode" -> System.identityHashCode(proxy);
            case "equals" -> proxy == arguments[0];
            case "toString" -> "a test's data source";
            default -> throw new UnsupportedOperationException(method.getName());
        };
        return (DataSource)
                Proxy.newProxyInstance(TestDatabase.class.getClassLoader(), new Class<?>[] {DataSource.class}, handler);
    }

    /** Runs statements with auto-commit, and returns the first value of the last one's result, or 0. */
    public long execute(final String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            return execute(connection, statements);
        }
    }

    /** Like {@link #execute(String...)}, on a given connection. */
    public static long execute(final Connection connection, final String... statements) throws SQLException {
        long value = 0;
        for (final String sql : statements) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
                value = rows != null && rows.next() ? rows.getLong(1) : 0;
            }
        }
        return value;
    }

    private void startPostgres(final Path program) throws IOException, InterruptedException, SQLException {
        run(
                program.resolveSibling("initdb").toString(),
                "-D",
                "data",
                "-U",
                "admin",
                "-A",
                "trust",
                "-E",
                "UTF8",
                "-N");
        server = launch(
                program.toString(),
                "-D",
                "data",
                "-F",
                "-h",
                "127.0.0.1",
                "-p",
                "" + port,
                "-k",
                "",
                "--max-prepared-transactions=4");
        final String address = "jdbc:postgresql://127.0.0.1:" + port;
        adminUrl = address + "/postgres?user=admin";
        awaitStart(server, adminUrl);
        administer("CREATE USER app", "CREATE DATABASE app OWNER app");
        url = address + "/app?user=app";
    }

    private void startMariaDb(final Path program) throws IOException, InterruptedException, SQLException {
        final String data = "--datadir=" + directory.resolve("data");
        final String log = "--innodb-log-file-size=4m";
        run(
                "mariadb-install-db",
                "--no-defaults",
                data,
                log,
                "--auth-root-authentication-method=normal",
                "--skip-test-db");
        server = launch(
                program.toString(),
                "--no-defaults",
                data,
                log,
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=" + directory.resolve("socket"),
                "--character-set-server=utf8mb4",
                "--innodb-flush-log-at-trx-commit=0");
        final String address = "jdbc:mariadb://127.0.0.1:" + port;
        adminUrl = address + "/?user=root&sslMode=disable";
        awaitStart(server, adminUrl);
        administer("CREATE DATABASE app", "CREATE USER app", "CREATE ROLE app_owner");
        // As on PostgreSQL, the user then loses its rights by selecting another role.
        administer("GRANT ALL ON app.* TO app_owner", "GRANT app_owner TO app", "SET DEFAULT ROLE app_owner FOR app");
        url = address + "/app?user=app&sslMode=disable";
    }

    private void administer(final String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(adminUrl)) {
            execute(connection, statements);
        }
    }

    private void awaitStart(final Process process, final String address) {
        Await.slowlyUntil(
                () -> {
                    try (Connection connection = DriverManager.getConnection(address)) {
                        return execute(connection, "SELECT 1") == 1;
                    } catch (final SQLException starting) {
                        assertTrue(process.isAlive(), Files.readString(directory.resolve("log")));
                        return false;
                    }
                },
                () -> "the database at " + address);
    }

    private void run(final String... command) throws IOException, InterruptedException {
        assertEquals(0, launch(command).waitFor(), Files.readString(directory.resolve("log")));
    }

    /** Neither server runs as root. */
    private Process launch(final String... command) throws IOException {
        final List<String> words = new ArrayList<>(
                isRoot() ? List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups") : List.of());
        words.addAll(List.of(command));
        return new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static Path postgres() throws IOException {
        final Path versions = Path.of("/usr/lib/postgresql");
        try (Stream<Path> homes = Files.isDirectory(versions) ? Files.list(versions) : Stream.empty()) {
            return homes.map(home -> home.resolve("bin/postgres"))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElse(versions.resolve("missing"));
        }
    }

    @Override
    public void close() throws IOException {
        if (pooler != null) {
            pooler.destroyForcibly().onExit().join();
        }
        if (server != null && server.isAlive()) {
            try {
                // Both servers then end without waiting for their clients.
                Signal.send(server, "QUIT");
            } catch (final InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                server.destroyForcibly();
            }
            server.onExit().join();
        }
        IoUtil.delete(directory.toFile(), false);
    }
}
