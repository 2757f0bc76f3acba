package io.fencegate.app.exec;

import io.fencegate.app.cli.CommandException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A program that the user named on the command line. It is started with the same argument bytes, and with the
 * environment that the launcher was called with.
 *
 * <p>Immutable.
 */
public final class UserCommand {
    /** The JVM flag that is needed to pass on bytes that are not text. */
    public static final String JVM_FLAG = "--add-opens=java.base/java.lang=ALL-UNNAMED";

    /** Where the JDK looks for a program if {@code PATH} is not set. */
    private static final String DEFAULT_PATH = ":/bin:/usr/bin";

    private static final String RELAY = "cat";
    private static final int NEW_PIPE = -1;

    /**
     * A program whose output another process copies.
     *
     * @param program the user's program
     * @param relay its {@link Process#getInputStream} reads the output, which is complete only if it exits with 0
     */
    public record Pipeline(Process program, Process relay) {}

    private final List<NativeString> arguments;
    private final List<NativeString> environment;

    private UserCommand(final List<NativeString> arguments, final List<NativeString> environment) {
        this.arguments = arguments;
        this.environment = environment;
    }

    /**
     * Takes a command from this process's command line.
     *
     * @param words the program and its arguments, as parsed; not empty
     */
    public static UserCommand of(final List<String> words) {
        return new UserCommand(Invocation.arguments(words), Invocation.environment());
    }

    /** Decodes the result of another process's {@link #encode}. */
    public static UserCommand decode(final byte[] encoded) {
        final List<NativeString> strings = NativeString.split(encoded);
        final int argumentsEnd = 1 + Integer.parseInt(strings.get(0).latin1());
        return new UserCommand(strings.subList(1, argumentsEnd), strings.subList(argumentsEnd, strings.size()));
    }

    /** Encodes the arguments and the environment for another process. The result may contain secrets. */
    public byte[] encode() {
        final List<NativeString> strings = new ArrayList<>();
        strings.add(NativeString.of(Integer.toString(arguments.size())));
        strings.addAll(arguments);
        strings.addAll(environment);
        return NativeString.join(strings);
    }

    /** Returns a copy with an environment variable added or replaced. The name must be ASCII. */
    public UserCommand with(final String name, final String value) {
        final List<NativeString> changed = new ArrayList<>(without(name).environment);
        changed.add(NativeString.of(name + "=" + value));
        return new UserCommand(arguments, changed);
    }

    /** Returns a copy without an environment variable. The name must be ASCII. */
    public UserCommand without(final String name) {
        return new UserCommand(
                arguments,
                environment.stream()
                        .filter(entry -> !entry.latin1().startsWith(name + "="))
                        .toList());
    }

    /**
     * Checks that the program exists and is executable.
     *
     * @param consequence what a failure prevents, such as "no lease was acquired"
     * @throws CommandException COMMAND_NOT_FOUND or COMMAND_NOT_EXECUTABLE
     */
    public void check(final String consequence) {
        final String searchPath = environment.stream()
                .map(NativeString::latin1)
                .filter(entry -> entry.startsWith("PATH="))
                .map(entry -> entry.substring("PATH=".length()))
                .findFirst()
                .orElse(DEFAULT_PATH);
        CommandFile.check(arguments.get(0), new NativeString(searchPath), consequence);
    }

    /** Starts the program with this process's standard streams. */
    public Process start() throws IOException {
        return isText() ? builder().start() : startFromBytes(new int[] {0, 1, 2}, false);
    }

    /**
     * Starts the program with this process's standard input and error, and pipes its output through {@code cat}. The
     * JDK closes a process's pipe when that process exits, which would truncate what the program's children still
     * write. {@code cat} exits only after the last of them.
     *
     * @throws IOException if either process cannot be started
     */
    public Pipeline startWithPipedOutput() throws IOException {
        if (isText()) {
            final List<Process> started = ProcessBuilder.startPipeline(List.of(
                    builder().redirectOutput(Redirect.PIPE),
                    new ProcessBuilder(RELAY).redirectError(Redirect.INHERIT)));
            return new Pipeline(started.get(0), started.get(1));
        }
        final int[] streams = {0, NEW_PIPE, 2};
        final Process program = startFromBytes(streams, true);
        try {
            final UserCommand relay = new UserCommand(List.of(NativeString.of(RELAY)), environment);
            return new Pipeline(program, relay.startFromBytes(new int[] {streams[1], NEW_PIPE, 2}, false));
        } catch (final IOException failed) {
            program.destroy();
            throw failed;
        }
    }

    private boolean isText() {
        return Stream.concat(arguments.stream(), environment.stream()).allMatch(NativeString::isText);
    }

    private ProcessBuilder builder() {
        final ProcessBuilder builder = new ProcessBuilder(
                arguments.stream().map(NativeString::toString).toList());
        builder.environment().clear();
        for (final NativeString entry : environment) {
            final String[] nameAndValue = entry.toString().split("=", 2);
            if (nameAndValue.length == 2) {
                builder.environment().putIfAbsent(nameAndValue[0], nameAndValue[1]);
            }
        }
        return builder.inheritIO();
    }

    /**
     * The JDK has no public way to pass bytes, so this calls the constructor that {@link ProcessBuilder} uses. It
     * stores this process's end of each new pipe in {@code standardStreams}. With {@code isOutputPassedOn}, it leaves
     * the output's descriptor open for the next process.
     */
    private Process startFromBytes(final int[] standardStreams, final boolean isOutputPassedOn) throws IOException {
        try {
            final Constructor<?> constructor = Class.forName("java.lang.ProcessImpl")
                    .getDeclaredConstructor(
                            byte[].class,
                            byte[].class,
                            int.class,
                            byte[].class,
                            int.class,
                            byte[].class,
                            int[].class,
                            boolean.class,
                            boolean.class);
            constructor.setAccessible(true);
            return (Process) constructor.newInstance(
                    NativeString.join(arguments.subList(0, 1)),
                    NativeString.join(arguments.subList(1, arguments.size())),
                    arguments.size() - 1,
                    NativeString.join(environment),
                    environment.size(),
                    null,
                    standardStreams,
                    isOutputPassedOn,
                    false);
        } catch (final InvocationTargetException failed) {
            throw new IOException(
                    "Cannot run program \"" + arguments.get(0) + "\": "
                            + failed.getCause().getMessage(),
                    failed.getCause());
        } catch (final ReflectiveOperationException | InaccessibleObjectException unsupported) {
            throw new IOException(
                    "an argument or environment variable is not valid UTF-8, and this JVM cannot pass it on unchanged;"
                            + " use JDK 25 with " + JVM_FLAG,
                    unsupported);
        }
    }
}
