package io.fencegate.verification;

import io.fencegate.app.RootCommand;
import io.fencegate.app.output.Terminal;
import io.fencegate.verification.capacity.CapacityCommand;
import io.fencegate.verification.combined.CombinedCommand;
import io.fencegate.verification.crash.GatewayCommand;
import io.fencegate.verification.flips.FlipsCommand;
import io.fencegate.verification.floods.FloodsCommand;
import io.fencegate.verification.hosts.NetworkCommand;
import io.fencegate.verification.hosts.ServerCommand;
import io.fencegate.verification.pods.ChartCommand;
import io.fencegate.verification.powercut.PowercutCommand;
import io.fencegate.verification.simulator.seeds.VerifyCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Fault lab and simulator: {@code ./fencegate chaos} and {@code ./fencegate verify}, as the launcher starts them. */
@Command(name = "fencegate", description = "Test Fencegate with simulation and fault injection.")
public final class Verification extends RootCommand {
    private Verification() {}

    /**
     * Runs a command and ends the process with its exit code.
     *
     * @param args of the command line
     */
    public static void main(final String[] args) {
        System.exit(run(Terminal.ofProcess(), args));
    }

    /**
     * Runs a command.
     *
     * @param terminal that it talks to
     * @param args {@code chaos} or {@code verify}, and what follows
     * @return the exit code
     */
    public static int run(final Terminal terminal, final String... args) {
        return run(
                () -> new CommandLine(new Verification())
                        .addSubcommand(
                                "chaos",
                                new CommandLine(new ChaosCommand())
                                        .addSubcommand(new CapacityCommand(terminal))
                                        .addSubcommand(new ChartCommand(terminal))
                                        .addSubcommand(new CombinedCommand(terminal))
                                        .addSubcommand(new FlipsCommand(terminal))
                                        .addSubcommand(new FloodsCommand(terminal))
                                        .addSubcommand(new GatewayCommand(terminal))
                                        .addSubcommand(new NetworkCommand(terminal))
                                        .addSubcommand(new PowercutCommand(terminal))
                                        .addSubcommand(new ServerCommand(terminal)))
                        .addSubcommand(new VerifyCommand(terminal)),
                terminal,
                args);
    }
}
