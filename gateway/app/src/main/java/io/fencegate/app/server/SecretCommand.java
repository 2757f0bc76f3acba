package io.fencegate.app.server;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.PrintingCommand;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.secret.NewLogin;
import io.fencegate.assembly.secret.PrivateFile;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate server secret}: creates a cluster's secret file. */
@Command(
        name = "secret",
        description = {
            "Create a cluster's secret file.",
            "It holds the seal key, the principals, and the login of the operator admin. Copy it to every host, and"
                    + " never to a client. The commands keygen and credentials change it, and --credentials FILE logs"
                    + " in as the operator."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate server secret cluster.secret --client app.login",
            "",
            "Exit codes: 0 success; 2 invalid usage, or a file already exists or cannot be written."
        })
public final class SecretCommand extends PrintingCommand {
    private static final String CLIENT = "app";

    @Parameters(paramLabel = "FILE", description = "Secret file to create.")
    private Path file;

    @Option(
            names = "--client",
            paramLabel = "FILE",
            description = "Also add the principal " + CLIENT + ", and write its login to this new file.")
    private Path client;

    public SecretCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        final NewLogin operator = NewLogin.generate(new Principal(ClusterSecret.OPERATOR));
        CredentialBook book = CredentialBook.NONE.with(operator.principal(), operator.verifier());
        final ObjectNode json = Json.object().put("file", file.toString());
        if (client == null) {
            PrivateFile.create(file, text(book, operator));
        } else {
            final NewLogin login = NewLogin.generate(new Principal(CLIENT));
            book = book.with(login.principal(), login.verifier());
            PrivateFile.create(file, text(book, operator));
            createClient(login);
            json.put("client", client.toString());
        }
        print(json);
        return ExitCode.DONE.code();
    }

    private void createClient(final NewLogin login) {
        try {
            PrivateFile.create(client, login.line() + "\n");
        } catch (final AssemblyException unwritable) {
            FileTree.tryDelete(file);
            throw unwritable;
        }
    }

    private static String text(final CredentialBook book, final NewLogin operator) {
        final StringBuilder text = new StringBuilder("# Copy this file to every server, and never to a client.\n")
                .append(ClusterSecret.HEADER)
                .append('\n')
                .append(ClusterSecret.OPERATOR_LOGIN.line(operator.line()))
                .append(ClusterSecret.KEY.line(SealKeyFile.randomDigits()));
        book.format("").lines().forEach(line -> text.append(ClusterSecret.PRINCIPAL.line(line)));
        return UsedNames.with(text.toString(), book.names());
    }
}
