package io.fencegate.verification.harness.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fencegate.app.Fencegate;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.role.Creation;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Runs the servers and commands of every fault test, through the shipped launcher. It has a directory with their files,
 * logs and seal key, and a supervisor that watches the servers whenever the test waits. Not thread-safe.
 */
public final class PackagedDeployment {
    /** The address of the sequencer that {@link #startSequencer} starts. */
    public static final Addresses SEQUENCER = Addresses.local(1, 13110);

    private static final int PROXY_PORT_FIRST = 13700;
    private static final int AUDITS_AT_ONCE = 3;

    private final Supervisor supervisor = new Supervisor();
    private final Path root;
    private final Installation installation;
    private final AtomicInteger commands;
    private final boolean runsInProcess;

    /**
     * Creates the directory that holds all files, and a seal key in it.
     *
     * @param runsInProcess whether {@link #run} and {@link #verify} call the commands in this JVM, which requires that
     *     the installation is this JVM's own build
     */
    public PackagedDeployment(final Installation installation, final Path root, final boolean runsInProcess) {
        this(installation, root, runsInProcess, new AtomicInteger());
    }

    private PackagedDeployment(
            final Installation installation,
            final Path root,
            final boolean runsInProcess,
            final AtomicInteger commands) {
        this.root = root;
        this.runsInProcess = runsInProcess;
        this.installation = installation;
        this.commands = commands;
        IoUtil.ensureDirectoryExists(root.toFile(), "deployment");
        if (Files.notExists(keyFile())) {
            SealKeyFile.create(keyFile());
        }
    }

    /** Installs the product of this checkout in a directory, and keeps all files there. */
    public static PackagedDeployment install(final Path root, final Installation.Kind kind) {
        return new PackagedDeployment(
                new Installation(root.resolve("product"), Installation.checkout(), kind), root, false);
    }

    /** Returns the directory that holds all files. */
    public Path root() {
        return root;
    }

    /** Returns the directory of the logs. */
    public Path logs() {
        return root.resolve("log");
    }

    /** Returns the file of the servers' seal key. */
    public Path keyFile() {
        return DataDirectory.sealKey(root);
    }

    /** Returns the product. */
    public Installation installation() {
        return installation;
    }

    /** Returns the supervisor of its servers. */
    public Supervisor supervisor() {
        return supervisor;
    }

    /** Waits for a condition, as the supervisor does. */
    public void await(final String what, final BooleanSupplier condition) {
        supervisor.await(what, condition);
    }

    /** Returns settings, by name, and the seal key as the options of a command. */
    public List<String> options(final Map<String, String> settings) {
        final Map<String, String> all = new TreeMap<>(settings);
        all.putIfAbsent(Settings.SEAL_KEY_FILE.name(), keyFile().toString());
        return all.entrySet().stream()
                .flatMap(setting -> Stream.of("--set", setting.getKey() + "=" + setting.getValue()))
                .toList();
    }

    /** Returns a stopped server, which is supervised from now on. An argument that is a list is expanded. */
    public SupervisedServer server(final String name, final Object... args) {
        return supervisor.add(new SupervisedServer(name, logs(), serverCommand(List.of(), args), List.of()));
    }

    /** Returns a product with the same files and a supervisor of its own. */
    public PackagedDeployment forOtherThread() {
        return new PackagedDeployment(installation, root(), runsInProcess, commands);
    }

    /** Returns the sequencer's data directory. */
    public Path sequencerDirectory() {
        return root().resolve("sequencer");
    }

    /** Starts a sequencer of one node on loopback with further options, without waiting for it. */
    public SupervisedServer startSequencer(final List<String> options) {
        final List<String> settings = options(Map.of(Settings.SEQUENCER_MEMBERS.name(), SEQUENCER.members()));
        final Creation creation = new Creation(sequencerDirectory());
        if (!creation.hasLog()) {
            creation.request();
        }
        final SupervisedServer sequencer =
                server("sequencer", "sequencer", "--node", 0, "--dir", sequencerDirectory(), settings, options);
        sequencer.start();
        return sequencer;
    }

    /** Returns a stopped proxy of the sequencer on loopback, with a number from 0 and further settings. */
    public SupervisedServer localProxy(final int index, final String channels, final Map<String, String> further) {
        final Map<String, String> settings = new TreeMap<>(further);
        settings.put("proxy.listen", "127.0.0.1:" + proxyPort(index));
        settings.put("client.timeout", "5s");
        settings.put("client.sequencer.endpoints", SEQUENCER.sequencerEndpoints());
        settings.put("client.gateway.channel", channels);
        return server("proxy" + index, "proxy", "--dir", root.resolve("proxy" + index), options(settings));
    }

    /** Returns the TCP port of a {@link #localProxy}. */
    public static int proxyPort(final int index) {
        return PROXY_PORT_FIRST + index;
    }

    /** As under systemd, a server has its own session. In that of the clients, it would starve on a busy machine. */
    List<String> serverCommand(final List<String> environment, final Object... args) {
        return Stream.concat(Stream.of("setsid"), launcher(environment, args).stream())
                .toList();
    }

    /** Starts a command. An argument that is a list is expanded. */
    public Invocation start(final Object... args) {
        return startProgram(
                expand(args).findFirst().orElseThrow(), "fencegate " + List.of(args), launcher(List.of(), args));
    }

    /** Starts any command line. The kind ends the name of its log, and failures have the description. */
    public Invocation startProgram(final String kind, final String description, final List<String> command) {
        final String name = "command" + commands.incrementAndGet() + "-" + kind;
        return new Invocation(
                description, ChildProcess.startCommand(name, logs(), command), logs().resolve(name + ".log"));
    }

    /** Runs a command that must succeed, and returns its standard output. */
    public String run(final Object... args) {
        if (!runsInProcess) {
            return finish(start(args)).requireSuccess().out();
        }
        final String[] words = expand(args).toArray(String[]::new);
        final String description = "fencegate " + List.of(words);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        final Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                Map.of());
        // On a thread of its own, so that the servers stay supervised and the time limit applies.
        final CompletableFuture<Integer> exitCode =
                CompletableFuture.supplyAsync(() -> Fencegate.run(terminal, words), PackagedDeployment::startDaemon);
        await(description + " to end", exitCode::isDone);
        if (exitCode.join() != 0) {
            throw Checks.violation(description + " exited with " + exitCode.join() + ": " + out.toString(UTF_8) + " "
                    + err.toString(UTF_8));
        }
        return out.toString(UTF_8);
    }

    /** Runs {@code audit --verify} on journals or backups, a few at a time. Each must pass. */
    public void verify(final List<Path> directories) {
        if (runsInProcess) {
            directories.forEach(directory -> run("audit", "--verify", directory));
            return;
        }
        for (int from = 0; from < directories.size(); from += AUDITS_AT_ONCE) {
            directories.stream()
                    .skip(from)
                    .limit(AUDITS_AT_ONCE)
                    .map(directory -> start("audit", "--verify", directory))
                    .toList()
                    .forEach(audit -> finish(audit).requireSuccess());
        }
    }

    /** Waits for a command to end. */
    public Invocation finish(final Invocation invocation) {
        await(invocation + " to end", invocation::hasEnded);
        return invocation;
    }

    private static void startDaemon(final Runnable command) {
        final Thread thread = new Thread(command, "command");
        thread.setDaemon(true);
        thread.start();
    }

    private List<String> launcher(final List<String> environment, final Object... args) {
        return installation.command(environment, expand(args).toList());
    }

    private static Stream<String> expand(final Object... args) {
        return Stream.of(args)
                .flatMap(arg -> arg instanceof List<?> list ? list.stream() : Stream.of(arg))
                .map(Object::toString);
    }
}
