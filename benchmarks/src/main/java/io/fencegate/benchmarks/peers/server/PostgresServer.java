package io.fencegate.benchmarks.peers.server;

import io.fencegate.benchmarks.run.ProgramOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;

/**
 * One PostgreSQL with its defaults and a new database. Commits wait for the disk if the run is synced. PostgreSQL
 * refuses to run as root, so it then runs as the user {@code postgres} of its package.
 */
public final class PostgresServer implements PeerServer {
    private static final String PROGRAM = "postgres";

    private final Programs programs;

    public PostgresServer(final Programs programs) {
        this.programs = programs;
    }

    @Override
    public String missing() {
        return programs.find(PROGRAM) == null || programs.find("initdb") == null
                ? "no " + PROGRAM + " or no initdb found"
                : null;
    }

    @Override
    public ServerProcess start(final Path directory, final boolean isSynced) throws IOException {
        final List<String> asUser = asUser(directory);
        final Path data = directory.resolve("data");
        final List<String> init = new ArrayList<>(asUser);
        init.addAll(List.of(programs.find("initdb").toString(), "-D", data.toString(), "-A", "trust"));
        init.addAll(List.of("-U", "postgres", "-E", "UTF8", "--locale=C"));
        ProgramOutput.of(new ProcessBuilder(init).directory(directory.toFile())).checked("initdb");
        final int port = ServerProcess.freePort();
        final List<String> command = new ArrayList<>(asUser);
        command.addAll(List.of(programs.find(PROGRAM).toString(), "-D", data.toString(), "-p", Integer.toString(port)));
        for (final String setting : List.of(
                "listen_addresses=127.0.0.1",
                "unix_socket_directories=",
                "fsync=on",
                "synchronous_commit=" + (isSynced ? "on" : "off"))) {
            command.addAll(List.of("-c", setting));
        }
        // INT: ends the sessions of its clients and stops; TERM would wait for them.
        return ServerProcess.start(command, directory, port, "INT");
    }

    private static List<String> asUser(final Path directory) throws IOException {
        if (!"root".equals(System.getProperty("user.name"))) {
            return List.of();
        }
        final UserPrincipal user =
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(PROGRAM);
        Files.setOwner(directory, user);
        // Its way to its own directory: what is in there besides stays unreadable.
        Files.setPosixFilePermissions(directory.getParent(), PosixFilePermissions.fromString("rwx--x--x"));
        return List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups");
    }
}
