package io.fencegate.app;

import io.fencegate.app.lifecycle.ProcessHalt;
import io.fencegate.app.output.ClientMessages;
import io.fencegate.app.output.ColorChoice;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.link.ClientLogger;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The main class of the command line. {@link Subcommand} lists the commands.
 *
 * <p>Runs on the main thread.
 */
@Command(
        name = "fencegate",
        description = "Grants leases with fencing tokens, refuses writes with stale tokens, and records accepted"
                + " writes in an auditable journal.",
        footer = {
            "",
            "Run 'fencegate COMMAND --help' for a command's options and examples.",
            "",
            "Exit codes: 0 success; 1 request refused; 2 invalid usage or configuration, or"
                    + " directory in use; 3 unreachable or timed out;"
                    + " 4 verification found a violation or damage; 5 internal error or failed disk sync;"
                    + " 6 media driver or cluster lost; 126 and 127 CMD could not be run;"
                    + " 141 standard output closed."
        })
public final class Fencegate extends RootCommand {
    private Fencegate() {}

    /** Runs one command and exits with its exit code. */
    public static void main(final String[] args) {
        new Preloader().start();
        ProcessHalt.haltOnUncaughtException();
        final Terminal terminal = Terminal.ofProcess();
        ClientLogger.redirect(new ClientMessages(terminal.err()));
        System.exit(run(terminal, args));
    }

    /** Runs one command and returns its exit code. */
    public static int run(final Terminal terminal, final String... args) {
        final Terminal colored = terminal.with(ColorChoice.in(args));
        return run(() -> commandLine(colored, args), colored, args);
    }

    private static CommandLine commandLine(final Terminal terminal, final String... args) {
        final CommandLine commandLine = new CommandLine(new Fencegate());
        // Only the command that is run is built, because building all of them takes longer than most of them run.
        final Subcommand invoked = args.length > 0 ? Subcommand.named(args[0]) : null;
        if (invoked != null) {
            invoked.addTo(commandLine, terminal);
        } else {
            for (final Subcommand subcommand : Subcommand.values()) {
                subcommand.addTo(commandLine, terminal);
            }
            commandLine.addSubcommand("completion", completion());
            commandLine.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
            commandLine.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new GroupedCommands());
        }
        return commandLine
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setColorScheme(Help.defaultColorScheme(terminal.screen().outHasColors() ? Ansi.ON : Ansi.OFF));
    }

    private static CommandLine completion() {
        final CommandLine completion = new CommandLine(new GenerateCompletion());
        completion
                .getCommandSpec()
                .name("completion")
                .usageMessage()
                .description(
                        "Print a bash or zsh completion script.",
                        "To enable completion in the current shell, run:",
                        "",
                        "  source <(fencegate completion)",
                        "");
        return completion;
    }
}
