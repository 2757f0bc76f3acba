package io.fencegate.app;

import io.fencegate.app.audit.AuditCommand;
import io.fencegate.app.backup.BackupCommand;
import io.fencegate.app.backup.RestoreCommand;
import io.fencegate.app.cli.ColorChoice;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.cores.JitterCommand;
import io.fencegate.app.cores.PlanCommand;
import io.fencegate.app.demo.DemoCommand;
import io.fencegate.app.file.FileCommand;
import io.fencegate.app.file.GetCommand;
import io.fencegate.app.file.PutCommand;
import io.fencegate.app.file.VersionsCommand;
import io.fencegate.app.journal.CheckpointCommand;
import io.fencegate.app.journal.DigestCommand;
import io.fencegate.app.journal.ImportCommand;
import io.fencegate.app.journal.JournalCommand;
import io.fencegate.app.journal.RepairCommand;
import io.fencegate.app.journal.RetainCommand;
import io.fencegate.app.launch.ProcessHalt;
import io.fencegate.app.lock.AcquireCommand;
import io.fencegate.app.lock.LockCommand;
import io.fencegate.app.request.AccessCommand;
import io.fencegate.app.request.DeleteCommand;
import io.fencegate.app.request.KeysCommand;
import io.fencegate.app.request.LeasesCommand;
import io.fencegate.app.request.LimitsCommand;
import io.fencegate.app.request.ListCommand;
import io.fencegate.app.request.RaiseFloorCommand;
import io.fencegate.app.request.ReadCommand;
import io.fencegate.app.request.ReleaseCommand;
import io.fencegate.app.request.RenewCommand;
import io.fencegate.app.request.RevokeCommand;
import io.fencegate.app.request.TrimCommand;
import io.fencegate.app.request.WatchCommand;
import io.fencegate.app.request.WriteCommand;
import io.fencegate.app.server.CredentialsCommand;
import io.fencegate.app.server.DoctorCommand;
import io.fencegate.app.server.DriverCommand;
import io.fencegate.app.server.GatewayCommand;
import io.fencegate.app.server.KeygenCommand;
import io.fencegate.app.server.SequencerCommand;
import io.fencegate.app.server.UpCommand;
import io.fencegate.app.stat.HealthCommand;
import io.fencegate.app.stat.StatCommand;
import io.fencegate.app.stat.StatusCommand;
import io.fencegate.app.timeline.TimelineCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;

/**
 * The main class of the command line, which lists every command.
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
    /**
     * Command factories by name, in the order of the help. Only the command that is run is built, because building all
     * of them takes longer than most of them run.
     */
    private static final Map<String, Function<Terminal, Object>> COMMANDS = commands();

    private Fencegate() {}

    /** Runs one command and exits with its exit code. */
    public static void main(final String[] args) {
        ProcessHalt.haltOnUncaughtException();
        System.exit(run(Terminal.ofProcess(), args));
    }

    /** Runs one command and returns its exit code. */
    public static int run(final Terminal terminal, final String... args) {
        final Terminal colored = terminal.with(ColorChoice.in(args));
        return run(() -> commandLine(colored, args), colored, args);
    }

    private static CommandLine commandLine(final Terminal terminal, final String... args) {
        final CommandLine commandLine = new CommandLine(new Fencegate());
        if (args.length > 0 && COMMANDS.containsKey(args[0])) {
            commandLine.addSubcommand(args[0], COMMANDS.get(args[0]).apply(terminal));
        } else {
            COMMANDS.forEach((name, command) -> commandLine.addSubcommand(name, command.apply(terminal)));
            commandLine.addSubcommand("completion", completion());
        }
        return commandLine
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setColorScheme(Help.defaultColorScheme(terminal.screen().outHasColors() ? Ansi.ON : Ansi.OFF));
    }

    private static Map<String, Function<Terminal, Object>> commands() {
        final Map<String, Function<Terminal, Object>> commands = new LinkedHashMap<>();
        commands.put("demo", DemoCommand::new);
        commands.put("up", UpCommand::new);
        commands.put("driver", DriverCommand::new);
        commands.put(
                "sequencer",
                terminal -> new CommandLine(new SequencerCommand(terminal))
                        .addSubcommand(new StatusCommand(terminal))
                        .addSubcommand(new KeysCommand(terminal))
                        .addSubcommand(new AccessCommand(terminal))
                        .addSubcommand(new LimitsCommand(terminal)));
        commands.put("gateway", GatewayCommand::new);
        commands.put("acquire", AcquireCommand::new);
        commands.put("renew", RenewCommand::new);
        commands.put("release", ReleaseCommand::new);
        commands.put("revoke", RevokeCommand::new);
        commands.put("raise-floor", RaiseFloorCommand::new);
        commands.put("lock", LockCommand::new);
        commands.put("write", WriteCommand::new);
        commands.put("read", ReadCommand::new);
        commands.put("list", ListCommand::new);
        commands.put("delete", DeleteCommand::new);
        commands.put("trim", TrimCommand::new);
        commands.put(
                "file",
                terminal -> new CommandLine(new FileCommand())
                        .addSubcommand(new PutCommand(terminal))
                        .addSubcommand(new GetCommand(terminal))
                        .addSubcommand(new VersionsCommand(terminal)));
        commands.put("leases", LeasesCommand::new);
        commands.put("watch", WatchCommand::new);
        commands.put("stat", StatCommand::new);
        commands.put("health", HealthCommand::new);
        commands.put("audit", AuditCommand::new);
        commands.put("timeline", TimelineCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put(
                "journal",
                terminal -> new CommandLine(new JournalCommand())
                        .addSubcommand(new CheckpointCommand(terminal))
                        .addSubcommand(new RepairCommand(terminal))
                        .addSubcommand(new RetainCommand(terminal))
                        .addSubcommand(new DigestCommand(terminal))
                        .addSubcommand(new ImportCommand(terminal)));
        commands.put("keygen", KeygenCommand::new);
        commands.put("credentials", CredentialsCommand::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put("plan", PlanCommand::new);
        commands.put("jitter", JitterCommand::new);
        return commands;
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
