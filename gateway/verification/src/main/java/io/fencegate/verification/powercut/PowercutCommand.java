package io.fencegate.verification.powercut;

import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.crash.CrashRounds;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.deployment.GatewayHost;
import java.util.List;
import java.util.Map;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code chaos powercut}: what a gateway keeps through a power cut. */
@Command(
        name = "powercut",
        description = {
            "Test durability under simulated power loss.",
            "Cuts power to a simulated disk under a writing gateway, keeping only random sectors of"
                    + " the disk's cache. Remounts its ext4 file system and checks the journal"
                    + " against every response. Durability process runs with and without a token ceiling."
        },
        footer = {
            "",
            "Needs root, /dev/fuse and loop devices. Uses a private mount namespace.",
            "",
            "Example:",
            "  $ fencegate chaos powercut --cuts 20",
            "",
            "Exit codes: 0 no fence was lost without a floor above it, and no write acknowledged at durability disk;"
                    + " 2 usage error; 3 skipped because mounting is not permitted; 4 data was lost (the"
                    + " journal is kept and its path printed)."
        })
public final class PowercutCommand extends IsolatedCommand {

    /** Small, so that a round has opens above the token ceiling, below it, and during its renewal. */
    private static final int HEADROOM = 4;

    private static final String FREE_FLOOR = "8m";

    @Option(
            names = "--cuts",
            paramLabel = "N",
            defaultValue = "50",
            description = "Power cuts at each durability; default: ${DEFAULT-VALUE}.")
    private int cuts;

    @Mixin
    private SeedOption seedOption;

    /** Creates a command that prints to a terminal. */
    public PowercutCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        requirePositive("the number of power cuts", "--cuts", cuts);
        return isolateMounts(() -> run(seedOption.draw()));
    }

    private boolean run(final long seed) {
        printNotice("cutting power " + cuts + " times at each durability: seed=" + seed + " ...");
        boolean isKept = true;
        for (final Durability durability : Durability.values()) {
            isKept &= run(durability, durability == Durability.PROCESS ? HEADROOM : 0, new Random(seed));
        }
        isKept &= run(Durability.PROCESS, 0, new Random(seed));
        return isKept;
    }

    private boolean run(final Durability durability, final int headroom, final Random random) {
        final Map<String, String> settings = Map.of(
                Settings.JOURNAL_DURABILITY.name(), Faults.nameOf(durability),
                Settings.JOURNAL_CEILING_HEADROOM.name(), Integer.toString(headroom),
                Settings.JOURNAL_FREE_FLOOR.name(), FREE_FLOOR);
        try (GatewayHost host = GatewayHost.forCrashes(settings);
                SimulatedDisk disk = new SimulatedDisk(host.deployment().root());
                JournalDirectories journals = JournalDirectories.open(disk.files(), "journals-")) {
            final Runnable cut = () -> {
                disk.cutPower(random.nextLong());
                host.kill();
                disk.restorePower();
            };
            final ResultLine summary = new ResultLine().with("ceilingHeadroom", headroom);
            final List<String> violations =
                    new CrashRounds(host, durability, cut, true, random.nextLong()).run(cuts, journals, summary);
            print(summary);
            if (!violations.isEmpty()) {
                printNotice("see: fencegate audit " + MountNamespace.rescue(journals.keep()));
            }
            return report(violations);
        }
    }
}
