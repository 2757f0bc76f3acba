package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.SealKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate keygen}: creates, adds or retires a seal key in a key file. */
@Command(
        name = "keygen",
        description = {
            "Create, add or retire a seal key in a key file.",
            "The file is readable only by its owner. The sequencer and its gateways share it"
                    + " (seal.key.file). It holds several keys during a rotation: see sequencer keys.",
            "Only --retire connects: it asks the sequencer which key is in use, and refuses to retire that one."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate keygen seal.key",
            "  file=seal.key fingerprint=3b8f0c3a5d1e9f27",
            "  $ fencegate keygen --append seal.key",
            "  $ fencegate keygen --retire 3b8f0c3a5d1e9f27 seal.key --config fencegate.properties",
            "",
            "Exit codes: 0 success; 1 the key is in use;"
                    + " 2 invalid usage, or the file already exists, lacks the given key or"
                    + " cannot be written; 3 sequencer unreachable."
        })
public final class KeygenCommand extends ClientCommand {
    @Option(names = "--append", description = "Add a new key to an existing file.")
    private boolean append;

    @Option(
            names = "--retire",
            paramLabel = "FINGERPRINT",
            description = "Mark a key in an existing file as retired, so that gateways stop accepting its seals.")
    private String retire;

    @Parameters(paramLabel = "FILE", description = "Key file to create, or to change with --append or --retire.")
    private Path file;

    private long retired;

    public KeygenCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    public Integer call() {
        if (retire == null) {
            final SealKey key = append ? new SealKeyFile(file).append() : SealKeyFile.create(file);
            return printKey(key.fingerprint());
        }
        if (append) {
            throw new CommandException(
                    ExitCode.USAGE, "--append and --retire cannot be combined; see: fencegate keygen --help");
        }
        return super.call();
    }

    /** A file with the name that {@code up} gives its key selects the servers of its directory. */
    @Override
    protected Optional<Path> defaultDirectory() {
        final Path absolute = file.toAbsolutePath().normalize();
        return Optional.ofNullable(absolute.getParent())
                .filter(parent -> DataDirectory.sealKey(parent).equals(absolute));
    }

    @Override
    protected void prepare() {
        retired = Formats.parseFingerprint(retire);
        new SealKeyFile(file).checkRetirable(retired);
        if (!hasSequencer()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "--retire must ask the sequencer which key is in use; pass a host's --config or --dir, or --url");
        }
    }

    @Override
    protected int execute(final FencegateClient client) {
        final SealKeyFile keys = new SealKeyFile(file);
        final List<Long> live = client.keys().live().fingerprints();
        if (live.isEmpty() || keys.all().stream().noneMatch(key -> key.fingerprint() == live.get(0))) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the sequencer seals with no key of this file: file=" + file
                            + "; select the file's own servers with --config, --dir or --url, or use their current file");
        }
        if (live.get(0) == retired) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "KEY_IN_USE: the sequencer seals every grant with this key, so gateways would refuse them all:"
                            + " fingerprint=" + retire + "; first switch to another with: fencegate sequencer keys add",
                    Json.object().put("verdict", "KEY_IN_USE").put("fingerprint", Formats.fingerprint(retired)));
        }
        keys.retire(retired);
        return printKey(retired);
    }

    private int printKey(final long key) {
        print(Json.object().put("file", file.toString()).put("fingerprint", Formats.fingerprint(key)));
        return ExitCode.DONE.code();
    }
}
