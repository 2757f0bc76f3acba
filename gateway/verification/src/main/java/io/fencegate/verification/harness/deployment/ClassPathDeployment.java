package io.fencegate.verification.harness.deployment;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import java.nio.file.Path;

/**
 * Runs servers from this JVM's class path, all with one data directory. It needs no packaged product and no privileges.
 * No process outlives it. Not thread-safe.
 */
public final class ClassPathDeployment extends TestDeployment implements AutoCloseable {
    private final LocalDeployment processes;

    private ClassPathDeployment(final LocalDeployment processes) {
        super(processes.directory());
        this.processes = processes;
    }

    /** Creates one in a new or empty directory that is kept, or else, for null, in a temporary one with a prefix. */
    public static ClassPathDeployment open(final Path keep, final String prefix) {
        return new ClassPathDeployment(LocalDeployment.open(keep, prefix));
    }

    @Override
    public ChildProcess launchServer(final String name, final Object... args) {
        return processes.launchServer(name, expand(args).toArray(String[]::new));
    }

    /** Returns the owner of its processes, which also starts the harness's own main classes. */
    public LocalDeployment processes() {
        return processes;
    }

    @Override
    public void close() {
        processes.close();
    }
}
