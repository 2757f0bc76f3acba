package io.fencegate.app.file;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.exec.UserCommand;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.file.FencedFile;
import io.fencegate.client.file.FencedFileStore;
import io.fencegate.codecs.text.NameText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code fencegate file put}: publishes a new version of a fenced file. */
@Command(
        name = "put",
        customSynopsis = "fencegate file put DIR NAME [OPTIONS] [-- CMD [ARGS...]]",
        description = {
            "Publish a new version of a fenced file.",
            "Raises the fence, runs CMD, and publishes its standard output only if it exits with 0."
                    + " The version is published atomically and synced. Then versions beyond --keep are deleted.",
            "",
            "Without CMD, publishes --file or standard input, which must be a regular file."
                    + " A pipe is refused, because it does not show whether its producer has failed."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate file put /srv/store report --token 3 -- make-report",
            "  PUBLISHED resource=report token=3 sequence=1",
            "",
            "Exit codes: 0 published; 1 STALE_TOKEN; 2 invalid usage, or the directory cannot be used;"
                    + " 126 CMD is not executable; 127 CMD not found. If CMD fails: its own, or 128+N if signal N"
                    + " killed it, with the message COMMAND_FAILED."
        })
public final class PutCommand extends StoreCommand {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "2..*", paramLabel = "CMD", description = "Program that prints the content, and its arguments.")
    private List<String> command;

    @Mixin
    private TokenOption tokenOption;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description =
                    "Keep this many versions, the newest included, from now on. Default: as last set for NAME, or 1.")
    private Integer keepCount;

    @Option(names = "--file", paramLabel = "FILE", description = "Publish this file's bytes instead of standard input.")
    private Path source;

    @Mixin
    private OutputOptions output;

    private int commandExitCode;

    public PutCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        final int exitCode = super.call();
        return commandExitCode != 0 ? commandExitCode : exitCode;
    }

    @Override
    void run(final FencedFileStore store, final String resource) throws IOException {
        final long token = tokenOption
                .find(terminal(), resource)
                .orElseThrow(() -> new CommandException(
                        ExitCode.USAGE,
                        "no token for resource=" + resource
                                + "; run this under fencegate lock with the same name, or pass --token"));
        checkArguments();
        final UserCommand program = command == null ? null : UserCommand.of(command);
        if (program != null) {
            program.check("nothing was published");
        }
        try (InputStream content = source == null ? terminal().in() : Files.newInputStream(source);
                FencedFile file = store.open(resource, token)) {
            if (keepCount != null) {
                file.keepVersions(keepCount);
            }
            printPublished(
                    resource, token, program == null ? file.put(content) : ProducerOutput.publish(program, file));
        } catch (final ProducerOutput.FailedException failed) {
            commandExitCode = failed.exitCode();
            reportFailedCommand(resource);
        }
    }

    private void checkArguments() {
        final List<String> arguments = spec.commandLine().getParseResult().originalArgs();
        final int beforeCommand = arguments.size() - 1 - (command == null ? 0 : command.size());
        final boolean hasSeparator =
                beforeCommand >= 0 && arguments.get(beforeCommand).equals("--");
        if (command != null && !hasSeparator) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "unexpected argument: " + command.get(0) + "; put -- before a program, or --file before a file");
        }
        if (command == null && hasSeparator) {
            throw new CommandException(ExitCode.USAGE, "CMD is missing after --");
        }
        if (command != null && source != null) {
            throw new CommandException(ExitCode.USAGE, "pass either --file or CMD, not both");
        }
        if (source != null && (!Files.isReadable(source) || !Files.isRegularFile(source))) {
            throw new CommandException(ExitCode.USAGE, "not a readable regular file: --file " + source);
        }
        if (command == null && source == null && terminal().isInputPiped()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "standard input is not a regular file, so nothing was published: a pipe does not show whether its"
                            + " producer has failed; let put run the producer: fencegate file put DIR NAME -- CMD");
        }
        if (keepCount != null && keepCount < 1) {
            throw new CommandException(ExitCode.USAGE, "invalid count: --keep " + keepCount + "; expected at least 1");
        }
    }

    private void reportFailedCommand(final String resource) {
        final CommandException refusal = new CommandException(
                ExitCode.REFUSED,
                "COMMAND_FAILED: CMD exited with " + commandExitCode + ", so nothing was published: resource="
                        + resource,
                Json.object()
                        .put("verdict", "COMMAND_FAILED")
                        .put("resource", resource)
                        .put("exitCode", commandExitCode));
        new Failures(terminal()).report(refusal, output.json());
    }

    private void printPublished(final String resource, final long token, final long sequence) {
        terminal()
                .print(
                        output.json()
                                ? Json.text(Json.object()
                                        .put("verdict", "PUBLISHED")
                                        .put("resource", resource)
                                        .setAll(Json.exact("token", token))
                                        .put("sequence", sequence))
                                : "PUBLISHED resource=" + NameText.printable(resource) + " token=" + token
                                        + " sequence=" + sequence);
    }
}
