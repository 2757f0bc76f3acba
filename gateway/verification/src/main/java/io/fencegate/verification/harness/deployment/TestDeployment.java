package io.fencegate.verification.harness.deployment;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * The servers of a fault test: a directory with their files, logs and seal key, and a supervisor that watches them
 * whenever the test waits. A subclass decides how a process is launched. Not thread-safe.
 */
public abstract class TestDeployment {
    private final Supervisor supervisor = new Supervisor();
    private final Path root;

    /** Creates the directory and a seal key in it, unless they exist. */
    TestDeployment(final Path root) {
        this.root = root;
        IoUtil.ensureDirectoryExists(root.toFile(), "deployment");
        if (Files.notExists(keyFile())) {
            SealKeyFile.create(keyFile());
        }
    }

    /** Returns the directory that holds all files. */
    public final Path root() {
        return root;
    }

    /** Returns the directory of the logs. */
    public final Path logs() {
        return root.resolve("log");
    }

    /** Returns the file of the servers' seal key. */
    public final Path keyFile() {
        return DataDirectory.sealKey(root);
    }

    /** Returns settings, by name, and the seal key as the options of a command. */
    public final List<String> options(final Map<String, String> settings) {
        final Map<String, String> all = new TreeMap<>(settings);
        all.putIfAbsent(Settings.SEAL_KEY_FILE.name(), keyFile().toString());
        return all.entrySet().stream()
                .flatMap(setting -> Stream.of("--set", setting.getKey() + "=" + setting.getValue()))
                .toList();
    }

    /** Returns a stopped server, which is supervised from now on. An argument that is a list is expanded. */
    public final SupervisedServer server(final String name, final Object... args) {
        return supervise(name, logName -> launchServer(logName, args));
    }

    /** Like {@link #server}, with a launcher that is called with the name at each start. */
    public final SupervisedServer supervise(final String name, final Function<String, ChildProcess> launcher) {
        return supervisor.add(new SupervisedServer(name, logs(), () -> launcher.apply(name)));
    }

    /** Starts one process with arguments of {@code fencegate}. It logs to {@code NAME.log} in {@link #logs}. */
    public abstract ChildProcess launchServer(String name, Object... args);

    /** Returns the supervisor of its servers. */
    public final Supervisor supervisor() {
        return supervisor;
    }

    /** Waits for a condition, as the supervisor does. */
    public final void await(final String what, final BooleanSupplier condition) {
        supervisor.await(what, condition);
    }

    static Stream<String> expand(final Object... args) {
        return Stream.of(args)
                .flatMap(arg -> arg instanceof List<?> list ? list.stream() : Stream.of(arg))
                .map(Object::toString);
    }
}
