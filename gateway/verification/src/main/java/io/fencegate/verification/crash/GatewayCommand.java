package io.fencegate.verification.crash;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.harness.FinalCheck;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.GatewayHost;
import io.fencegate.verification.harness.host.Disk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code chaos gateway}: a single gateway keeps what it has acknowledged, and its writers report what they cannot resume. */
@Command(
        name = "gateway",
        description = {
            "Test a single gateway through kills, outages, replaced journals and full disks.",
            "Two clients have thousands of writes in flight. Their history is checked against the journal."
                    + " The fault full-disk needs root and loop devices, and uses a private mount namespace."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos gateway --only kill --kills 1000 --durability disk",
            "",
            "Exit codes: 0 every check passed; 2 usage error; 3 skipped because mounting is not permitted; 4 a check"
                    + " failed (the journal is kept and its path printed)."
        })
public final class GatewayCommand extends IsolatedCommand {
    private static final String DISK_SIZE = "160m";

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Use only these faults: kill, outage, overtaken, empty-journal, older-journal, full-disk.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of kills; default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            defaultValue = "process",
            description = "journal.durability of the gateway: process or disk; default: ${DEFAULT-VALUE}.")
    private String durability;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for the journals; default: the temporary directory.")
    private Path directory;

    @Mixin
    private SeedOption seedOption;

    /** Creates a command that prints to a terminal. */
    public GatewayCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        requirePositive("the number of kills", "--kills", kills);
        Faults.select("--durability", List.of(durability), List.of("process", "disk"));
        final List<String> faults = Faults.select(
                "--only",
                only,
                List.of(
                        "kill",
                        "outage",
                        "overtaken",
                        "empty-journal",
                        "older-journal",
                        "full-disk/tmpfs",
                        "full-disk/ext4"));
        final BooleanSupplier test = () -> faults.stream().allMatch(this::passes);
        return faults.getLast().startsWith("full-disk") ? isolateMounts(test) : exitCode(test.getAsBoolean());
    }

    private boolean passes(final String fault) {
        final ResultLine summary = new ResultLine().with("fault", fault);
        final Map<String, String> settings =
                Map.of(Settings.JOURNAL_DURABILITY.name(), durability, Settings.JOURNAL_FREE_FLOOR.name(), "8m");
        try (JournalDirectories journals = JournalDirectories.open(directory, "fencegate-journals-");
                GatewayHost host = GatewayHost.forCrashes(settings)) {
            final List<String> violations =
                    fault.equals("kill") ? kill(host, journals, summary) : inject(fault, host, journals, summary);
            print(summary);
            if (!violations.isEmpty()) {
                printNotice("see: fencegate audit " + journals.keep());
            }
            return report(violations);
        }
    }

    private List<String> kill(final GatewayHost host, final JournalDirectories journals, final ResultLine summary) {
        final long seed = seedOption.draw();
        printNotice("killing " + kills + " gateways: seed=" + seed + " ...");
        final Durability level = Durability.valueOf(durability.toUpperCase(Locale.ROOT));
        return new CrashRounds(host, level, host::kill, false, seed).run(kills, journals, summary);
    }

    private static List<String> inject(
            final String fault, final GatewayHost host, final JournalDirectories journals, final ResultLine summary) {
        final FinalCheck check = new FinalCheck();
        final Path journal = journals.next();
        final GatewayFaults faults = new GatewayFaults(host, journal, check);
        try {
            switch (fault) {
                case "outage" -> faults.stayDown();
                case "overtaken" -> faults.overtake();
                case "empty-journal", "older-journal" -> faults.goBack(fault.equals("empty-journal"));
                default -> fill(host, fault.endsWith("ext4"), journal, check);
            }
        } catch (final CommandException failed) {
            check.add(failed.getMessage());
        }
        check.appendTo(summary);
        return check.violations();
    }

    /** The journal on the small disk is copied to {@code kept} at the end, so that it can outlive the mount. */
    private static void fill(final GatewayHost host, final boolean isExt4, final Path kept, final FinalCheck check) {
        final Path root = host.deployment().root();
        try (Disk disk = new Disk(root.resolve("files"), isExt4 ? root : null, DISK_SIZE)) {
            final Path journal = disk.root().resolve("journal");
            try {
                new GatewayFaults(host, journal, check).fill(disk);
            } finally {
                Shell.tryRun("cp", "-r", "--sparse=always", journal.toString(), kept.toString());
            }
        }
    }
}
