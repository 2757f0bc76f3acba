package io.fencegate.app;

import io.fencegate.app.audit.AuditCommand;
import io.fencegate.app.backup.BackupCommand;
import io.fencegate.app.backup.RestoreCommand;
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
import io.fencegate.app.journal.SplitCommand;
import io.fencegate.app.lock.AcquireCommand;
import io.fencegate.app.lock.LockCommand;
import io.fencegate.app.lock.PermitsCommand;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.AccessCommand;
import io.fencegate.app.request.DeleteCommand;
import io.fencegate.app.request.GrantDelayCommand;
import io.fencegate.app.request.JournalsCommand;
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
import io.fencegate.app.server.CreateCommand;
import io.fencegate.app.server.CredentialsCommand;
import io.fencegate.app.server.DoctorCommand;
import io.fencegate.app.server.DriverCommand;
import io.fencegate.app.server.GatewayCommand;
import io.fencegate.app.server.HostCommand;
import io.fencegate.app.server.InitCommand;
import io.fencegate.app.server.KeygenCommand;
import io.fencegate.app.server.ProxyCommand;
import io.fencegate.app.server.ReplaceCommand;
import io.fencegate.app.server.ResizeCommand;
import io.fencegate.app.server.SecretCommand;
import io.fencegate.app.server.SequencerCommand;
import io.fencegate.app.server.UpCommand;
import io.fencegate.app.stat.StatCommand;
import io.fencegate.app.status.StatusCommand;
import io.fencegate.app.timeline.TimelineCommand;
import java.util.Locale;
import picocli.CommandLine;

/**
 * The commands, in the order of the help. A table of constructor references would load and link every command's class
 * at each start; the switch loads only the one that is built.
 *
 * <p>Immutable.
 */
enum Subcommand {
    DEMO(Group.START),
    UP(Group.START),
    SERVER(Group.START),
    STATUS(Group.START),
    LOCK(Group.DATA),
    PERMITS(Group.DATA),
    WRITE(Group.DATA),
    READ(Group.DATA),
    LIST(Group.DATA),
    DELETE(Group.DATA),
    TRIM(Group.DATA),
    FILE(Group.DATA),
    ACQUIRE(Group.LEASES),
    RENEW(Group.LEASES),
    RELEASE(Group.LEASES),
    REVOKE(Group.LEASES),
    LEASES(Group.LEASES),
    WATCH(Group.LEASES),
    STAT(Group.INSPECT),
    AUDIT(Group.INSPECT),
    TIMELINE(Group.INSPECT),
    BACKUP(Group.RECOVER),
    RESTORE(Group.RECOVER),
    JOURNAL(Group.RECOVER),
    RAISE_FLOOR(Group.RECOVER),
    SEQUENCER(Group.ROLES),
    INIT(Group.ROLES),
    GATEWAY(Group.ROLES),
    DRIVER(Group.ROLES),
    PROXY(Group.ROLES),
    DOCTOR(Group.SET_UP),
    KEYGEN(Group.SET_UP),
    CREDENTIALS(Group.SET_UP),
    PLAN(Group.SET_UP),
    JITTER(Group.SET_UP);

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final Group group;

    /** The tasks by which the help lists the commands. */
    enum Group {
        START("Start and check"),
        DATA("Lock, write and read"),
        LEASES("Handle leases step by step"),
        INSPECT("Monitor and investigate"),
        RECOVER("Back up and recover"),
        ROLES("Run or administer one role"),
        SET_UP("Set up a host");

        private final String heading;

        Group(final String heading) {
            this.heading = heading;
        }

        String heading() {
            return heading;
        }
    }

    Subcommand(final Group group) {
        this.group = group;
    }

    /** Returns the group of a command's word. The completion script counts as set-up. */
    static Group groupOf(final String word) {
        final Subcommand subcommand = named(word);
        return subcommand == null ? Group.SET_UP : subcommand.group;
    }

    /** Returns the command that a user invokes with this word, or null. */
    static Subcommand named(final String word) {
        for (final Subcommand subcommand : values()) {
            if (subcommand.word.equals(word)) {
                return subcommand;
            }
        }
        return null;
    }

    /** Builds this command and registers it with the root command. */
    void addTo(final CommandLine root, final Terminal terminal) {
        root.addSubcommand(word, create(terminal));
    }

    private Object create(final Terminal terminal) {
        return switch (this) {
            case DEMO -> new DemoCommand(terminal);
            case UP -> new UpCommand(terminal);
            case SERVER -> server(terminal);
            case STATUS -> new StatusCommand(terminal);
            case DRIVER -> new DriverCommand(terminal);
            case SEQUENCER ->
                new CommandLine(new SequencerCommand(terminal))
                        .addSubcommand(new KeysCommand(terminal))
                        .addSubcommand(new AccessCommand(terminal))
                        .addSubcommand(new LimitsCommand(terminal))
                        .addSubcommand(new GrantDelayCommand(terminal))
                        .addSubcommand(new JournalsCommand(terminal));
            case INIT -> new InitCommand(terminal);
            case GATEWAY -> new GatewayCommand(terminal);
            case PROXY -> new ProxyCommand(terminal);
            case ACQUIRE -> new AcquireCommand(terminal);
            case RENEW -> new RenewCommand(terminal);
            case RELEASE -> new ReleaseCommand(terminal);
            case REVOKE -> new RevokeCommand(terminal);
            case RAISE_FLOOR -> new RaiseFloorCommand(terminal);
            case LOCK -> new LockCommand(terminal);
            case WRITE -> new WriteCommand(terminal);
            case READ -> new ReadCommand(terminal);
            case LIST -> new ListCommand(terminal);
            case DELETE -> new DeleteCommand(terminal);
            case TRIM -> new TrimCommand(terminal);
            case FILE ->
                new CommandLine(new FileCommand())
                        .addSubcommand(new PutCommand(terminal))
                        .addSubcommand(new GetCommand(terminal))
                        .addSubcommand(new VersionsCommand(terminal));
            case PERMITS -> new PermitsCommand(terminal);
            case LEASES -> new LeasesCommand(terminal);
            case WATCH -> new WatchCommand(terminal);
            case STAT -> new StatCommand(terminal);
            case AUDIT -> new AuditCommand(terminal);
            case TIMELINE -> new TimelineCommand(terminal);
            case BACKUP -> new BackupCommand(terminal);
            case RESTORE -> new RestoreCommand(terminal);
            case JOURNAL ->
                new CommandLine(new JournalCommand())
                        .addSubcommand(new CheckpointCommand(terminal))
                        .addSubcommand(new RepairCommand(terminal))
                        .addSubcommand(new RetainCommand(terminal))
                        .addSubcommand(new DigestCommand(terminal))
                        .addSubcommand(new ImportCommand(terminal))
                        .addSubcommand(new SplitCommand(terminal));
            case KEYGEN -> new KeygenCommand(terminal);
            case CREDENTIALS -> new CredentialsCommand(terminal);
            case DOCTOR -> new DoctorCommand(terminal);
            case PLAN -> new PlanCommand(terminal);
            case JITTER -> new JitterCommand(terminal);
        };
    }

    private static CommandLine server(final Terminal terminal) {
        return new CommandLine(new HostCommand(terminal))
                .addSubcommand(new SecretCommand(terminal))
                .addSubcommand(new CreateCommand(terminal))
                .addSubcommand(RestoreCommand.ofServer(terminal))
                .addSubcommand(new ResizeCommand(terminal))
                .addSubcommand(new ReplaceCommand(terminal));
    }
}
