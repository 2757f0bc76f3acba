package io.fencegate.verification.diskfull;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.ClassPathDeployment;
import io.fencegate.verification.harness.deployment.GatewayHost;
import io.fencegate.verification.harness.load.ComparisonResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code chaos diskfull}: what a gateway does when its disk is full, and when it is not any more. */
@Command(
        name = "diskfull",
        description = {
            "Test a gateway on a full disk.",
            "Fills a small tmpfs and a small ext4 file system, first with writes and then with an"
                    + " unrelated file. Checks that writes get STORAGE_FULL, opens succeed, writes resume once"
                    + " space is freed, and nothing is lost."
        },
        footer = {
            "",
            "Needs root and loop devices. Uses a private mount namespace.",
            "",
            "Exit codes: 0 all checks passed; 2 usage error; 3 skipped because mounting is not"
                    + " permitted; 4 a check failed (the journal is kept and its path printed)."
        })
public final class DiskfullCommand extends IsolatedCommand {
    private static final long MIB = 1L << 20;
    private static final long LENGTH = 160 * MIB;
    private static final long BALLAST_LENGTH = 64 * MIB;

    /** Creates a command that prints to a terminal. */
    public DiskfullCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        return isolateMounts(() -> play("tmpfs") & play("ext4"));
    }

    private boolean play(final String kind) {
        try (ClassPathDeployment deployment = ClassPathDeployment.open(null, "fencegate-diskfull-")) {
            final Path files = deployment.root().resolve("files");
            mount(kind, deployment.root(), files);
            try (GatewayHost host = new GatewayHost(deployment, List.of(Settings.JOURNAL_FREE_FLOOR.name() + "=8m"))) {
                final FullDisk disk = new FullDisk(host, files, BALLAST_LENGTH, step -> print(kind, step));
                final Path journal = files.resolve("journal");
                final ComparisonResult result = disk.play(journal);
                print(kind, result.appendTo(new ResultLine().with("step", "its journal")));
                return report(result.violations(() -> MountNamespace.rescue(journal)));
            } finally {
                Shell.tryRun("umount", "--lazy", files.toString());
            }
        }
    }

    private static void mount(final String kind, final Path directory, final Path files) {
        try {
            Files.createDirectory(files);
            if (kind.equals("tmpfs")) {
                Shell.run("mount", "-t", kind, "-o", "size=" + LENGTH, "small", files.toString());
                return;
            }
            final String image = directory.resolve("image").toString();
            Shell.run("truncate", "--size", Long.toString(LENGTH), image);
            Shell.run("mkfs.ext4", "-q", "-F", "-m", "0", image);
            Shell.run("mount", "-o", "loop", image, files.toString());
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void print(final String kind, final ResultLine step) {
        print((isJson() ? "" : kind + ": ") + step.with("disk", kind).line(isJson()));
    }
}
