package io.fencegate.verification.harness;

import io.fencegate.app.RootCommand;
import io.fencegate.assembly.output.Terminal;
import java.util.Arrays;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Runs a chaos command inside its private namespaces; see {@link MountNamespace}.
 */
@Command(name = "inside", description = "Run a chaos command inside a private mount namespace.")
final class NamespaceMain extends RootCommand {
    private NamespaceMain() {}

    /** Runs a command and exits with its code. The arguments are its class and its own arguments. */
    public static void main(final String[] args) {
        final Terminal terminal = Terminal.ofProcess();
        System.exit(run(
                () -> new CommandLine(commandOf(args[0], terminal)),
                terminal,
                Arrays.copyOfRange(args, 1, args.length)));
    }

    private static Callable<?> commandOf(final String name, final Terminal terminal) {
        try {
            return (Callable<?>)
                    Class.forName(name).getConstructor(Terminal.class).newInstance(terminal);
        } catch (final ReflectiveOperationException impossible) {
            throw new IllegalStateException("cannot create the command: class=" + name, impossible);
        }
    }
}
