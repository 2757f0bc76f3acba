package io.fencegate.benchmarks.run;

import io.fencegate.app.Fencegate;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.output.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * The shipped role {@code driver} in a process of its own, and gateways beside it, each in one of its own, one after the
 * other on the same journal. They have the settings that they have if nobody says otherwise, and end with this process.
 *
 * <p>One thread.
 */
public final class RoleProcesses implements AutoCloseable {
    private static final long READY_TIMEOUT_MS = 60_000;

    private final Path directory;
    private final List<ChildProcess> processes = new ArrayList<>();
    private final ServerProcess driver;

    /**
     * Starts the driver, and waits until it is ready.
     *
     * @param directory of the system, empty
     * @throws CommandException if it does not start
     */
    public RoleProcesses(final Path directory) {
        this.directory = directory;
        driver = start("driver", ChildProcess.flags(), List.of());
    }

    /**
     * Starts a gateway, and waits until it is ready.
     *
     * @param flags of its JVM
     * @param options of the command
     * @return the gateway; ended with this, or before by whoever closes its process
     * @throws CommandException if it does not start
     */
    public ServerProcess gateway(final List<String> flags, final String... options) {
        final List<String> all = new ArrayList<>(List.of("--floor", "0"));
        all.addAll(List.of(options));
        return start("gateway", flags, all);
    }

    private ServerProcess start(final String role, final List<String> flags, final List<String> options) {
        final List<String> main = new ArrayList<>(List.of(Fencegate.class.getName(), role));
        main.addAll(options);
        main.addAll(List.of("--attached", "--dir", directory.toString()));
        final ChildProcess process = ChildProcess.start(role, directory.resolve("log"), flags, main);
        processes.add(0, process);
        try {
            return new ServerProcess(process, process.await(READY_TIMEOUT_MS));
        } catch (final CommandException e) {
            close();
            throw e;
        }
    }

    /** Directory of the media driver. @return as an Aeron client takes it */
    public String aeronDirectory() {
        return driver.endpoint(Settings.CLIENT_AERON_DIRECTORY);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(processes);
    }
}
