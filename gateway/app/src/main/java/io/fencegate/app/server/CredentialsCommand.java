package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.NewLogin;
import io.fencegate.assembly.secret.PrivateFile;
import io.fencegate.client.lease.AccessCalls;
import io.fencegate.client.login.Login;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate credentials}: manages the principals in a credentials file, and their secrets. */
@Command(
        name = "credentials",
        description = {
            "List, add or remove principals, or rotate their secrets.",
            "allow sets up an application in one step: it adds the principal if it is new, and gives it the rights"
                    + " acquire and watch on --prefix at the running sequencer. It can be repeated. add gives no rights.",
            "remove also deletes the principal's access rules if an option such as --config names the sequencer."
                    + " Otherwise add or allow does that before the name is used again.",
            "Use the same file on every sequencer node (sequencer.credentials.file);"
                    + " gateways can use it too (gateway.credentials.file)."
                    + " Servers check it for changes once a second. They end the sessions of a principal that is"
                    + " removed, and those of a secret that is retired or replaced. The file stores verifiers, not secrets."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate credentials cluster.secret allow shop --prefix orders/ \\",
            "      --client shop.login --url fencegate://a,b,c",
            "  $ fencegate credentials nodes.credentials add alice --client alice.login",
            "  added=alice file=nodes.credentials client=alice.login",
            "  $ fencegate acquire orders --credentials alice.login",
            "  $ fencegate credentials nodes.credentials rotate alice --client new.login",
            "  $ fencegate credentials nodes.credentials retire alice",
            "",
            "Exit codes: 0 success; 1 the sequencer refused; 2 invalid usage, or a file is unreadable, unwritable or"
                    + " accessible to other users; 3 sequencer unreachable."
        })
public final class CredentialsCommand implements Callable<Integer> {
    private static final List<String> OFFLINE_OPTIONS = List.of("--client", "--prefix", "--stdin", "--json", "--color");
    private static final List<String> ONLINE_ACTIONS = List.of("allow", "add", "remove");

    private final Terminal terminal;

    @Mixin
    private final RightsRequest rights;

    @Spec
    private CommandSpec command;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "Credentials file, or a cluster's secret file; add creates the former if needed.")
    private Path file;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ACTION",
            description =
                    "allow, add, remove, rotate or retire. Adding an existing principal replaces its secrets at once."
                            + " rotate gives it a second secret, and retire removes the older one."
                            + " Omit to list the principals.")
    private String action;

    @Parameters(index = "2", arity = "0..1", paramLabel = "NAME", description = "Name of the principal.")
    private String name;

    @Option(
            names = "--client",
            paramLabel = "FILE",
            description = "Write the client's name and secret to this new file."
                    + " Without it, a generated secret is printed.")
    private Path client;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "With allow, give rights only on the names that start with PREFIX; '' means all."
                    + " With add or rotate, store PREFIX in the file, where it narrows wider rights at the gateways."
                    + " Default: unchanged, or all resources for a new principal.")
    private String prefix;

    @Option(names = "--read-only", description = "With allow, give the rights read and watch instead.")
    private boolean isReadOnly;

    @Option(names = "--stdin", description = "Read the secret from standard input instead of generating one.")
    private boolean stdin;

    private boolean storesPrefix;

    public CredentialsCommand(final Terminal terminal) {
        this.terminal = terminal;
        rights = new RightsRequest(terminal);
    }

    @Override
    public Integer call() {
        requireApplicableOptions();
        if (action == null) {
            list();
        } else if (!Principal.isName(name)) {
            throw new CommandException(ExitCode.USAGE, Principal.RULE);
        } else if (action.equals("allow")) {
            allow(new Principal(name));
        } else if (action.equals("add")) {
            add(new Principal(name));
        } else if (action.equals("remove")) {
            remove(new Principal(name));
        } else if (action.equals("rotate")) {
            rotate(new Principal(name));
        } else if (action.equals("retire")) {
            retire(new Principal(name));
        } else {
            throw new CommandException(
                    ExitCode.USAGE,
                    "no such action: " + action
                            + "; choose add or remove for a principal, allow to add it with its rights, or rotate or retire for its secret");
        }
        return ExitCode.DONE.code();
    }

    private void requireApplicableOptions() {
        if (isReadOnly && !"allow".equals(action)) {
            throw new CommandException(ExitCode.USAGE, "--read-only applies only to allow");
        }
        if (sequencerOption().isPresent() && (action == null || !ONLINE_ACTIONS.contains(action))) {
            throw new CommandException(
                    ExitCode.USAGE,
                    sequencerOption().get()
                            + " applies only to allow, add and remove; the other actions change only the file");
        }
    }

    private Optional<String> sequencerOption() {
        return command.commandLine().getParseResult().matchedOptions().stream()
                .map(OptionSpec::longestName)
                .filter(option -> !OFFLINE_OPTIONS.contains(option))
                .findFirst();
    }

    private void list() {
        final CredentialBook table = Admissions.read(file);
        for (final String known : table.names()) {
            final String prefixText = table.prefix(new Principal(known)).text();
            final ObjectNode json = Json.object().put("name", known);
            String text = known;
            if (table.verifier(new Principal(known)).isRotating()) {
                json.put("secrets", 2);
                text += " secrets=2";
            }
            if (!prefixText.isEmpty()) {
                json.put("prefix", prefixText);
                text += " prefix=" + NameText.printable(prefixText);
            }
            terminal.print(rights.printsJson() ? Json.text(json) : text);
        }
    }

    private void add(final Principal principal) {
        final CredentialBook table = Files.exists(file) ? Admissions.read(file) : CredentialBook.NONE;
        requireRoom(table, principal);
        final NewLogin login = newLogin(principal);
        if (table.knows(principal) || tryDropEarlierRules(principal)) {
            store("added", table.with(principal, login.verifier()), login);
        }
    }

    /** A principal's rules are stored under its name, so a new one must not find those of an earlier one. */
    private boolean tryDropEarlierRules(final Principal principal) {
        if (!isMarked(principal)) {
            return sequencerOption().isEmpty() || rights.change(file, access -> dropEarlierRules(principal, access));
        }
        try {
            return rights.change(file, access -> dropEarlierRules(principal, access));
        } catch (final CommandException failed) {
            final String advice = "an earlier principal of this name was removed, and its access rules must be deleted"
                    + " first; pass --config or --url. If there is no sequencer, delete " + UsedNames.markOf(name)
                    + " from the line '" + UsedNames.START + "' of " + file;
            if (failed.exitCode() == ExitCode.NOT_REACHABLE && sequencerOption().isEmpty()) {
                // Only the default directory was tried, so the failure says nothing about the user's servers.
                throw new CommandException(failed.exitCode(), advice);
            }
            terminal.printNotice(advice);
            throw failed;
        }
    }

    private void dropEarlierRules(final Principal principal, final AccessCalls access) {
        for (final AccessRule rule : RightsRequest.dropRules(principal, access)) {
            terminal.printNotice("deleted an earlier rule of this name: prefix=" + NameText.printable(rule.prefix())
                    + " rights="
                    + Right.of(rule.rights()).stream().map(Right::label).collect(Collectors.joining(",")));
        }
    }

    private boolean isMarked(final Principal principal) {
        return Files.exists(file) && UsedNames.has(PrivateFile.read(file), principal.name());
    }

    /** The rule comes first and the secret file last, so a run that fails leaves no principal without its login. */
    private void allow(final Principal principal) {
        final CredentialBook table = Admissions.read(file);
        requireRoom(table, principal);
        requireOtherClientFile();
        final Optional<NewLogin> stored =
                client != null && Files.exists(client) ? Optional.of(NewLogin.read(client)) : Optional.empty();
        final NewLogin login = stored.isPresent() && !stdin ? stored.get() : newLogin(principal);
        if (stored.isPresent()
                && !(stored.get().principal().equals(principal)
                        && stored.get().secret().equals(login.secret()))) {
            throw new CommandException(
                    ExitCode.USAGE, "the file holds another login: file=" + client + "; choose another name");
        }
        final boolean isNew = !table.knows(principal);
        if (isNew && stored.isPresent() && !stdin) {
            // The principal may have been removed because that secret has leaked.
            throw new CommandException(
                    ExitCode.USAGE,
                    "the file holds a login that was removed or never added: file=" + client
                            + "; delete it to get a new secret, or pass the old secret with --stdin");
        }
        final CredentialBook changed = limited(isNew ? table.with(principal, login.verifier()) : table, principal);
        if (!isNew) {
            requireUnchanged(table, changed, login);
        }
        prefix = prefix == null && changed.prefix(principal).isEmpty()
                ? null
                : changed.prefix(principal).text();
        if (!rights.change(file, access -> giveRights(principal, isNew, access))) {
            return;
        }
        if (isNew) {
            if (client != null && stored.isEmpty()) {
                PrivateFile.create(client, login.line() + "\n");
            }
            // Read again, because the request may have taken a while.
            final CredentialBook added = Admissions.read(file).with(principal, login.verifier());
            write(storesPrefix ? limited(added, principal) : added, login);
        }
        printStored("allowed", principal, prefix, isNew ? login.secret() : null);
        if (isNew) {
            terminal.printNotice("copy " + file + " to every host that does not have it yet");
        }
    }

    private void giveRights(final Principal principal, final boolean isNew, final AccessCalls access) {
        if (isNew) {
            dropEarlierRules(principal, access);
        }
        final List<AccessRule> own = RightsRequest.rulesOf(principal, access);
        if (prefix == null) {
            prefix = onlyPrefixOf(own);
        }
        if (isReadOnly && own.stream().anyMatch(this::allowsWriting)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the principal may write already, and allow only adds rights: name=" + name
                            + "; remove acquire and write with: fencegate sequencer access forbid");
        }
        final int bits = (isReadOnly ? Right.READ : Right.ACQUIRE).bit() | Right.WATCH.bit();
        access.allow(new AccessRule(name, prefix, bits), access.revision());
        // Gateways enforce only the file's prefix below feature level 8, or if they know no sequencer.
        storesPrefix = ClusterSecret.read(file).isEmpty() || !access.hasReadRight();
    }

    private boolean allowsWriting(final AccessRule rule) {
        return Right.WRITE.isGivenBy(rule.rights()) && prefix.startsWith(rule.prefix());
    }

    /** Without {@code --prefix}, a repeated command must not widen a principal's rights. */
    private String onlyPrefixOf(final List<AccessRule> own) {
        if (own.size() > 1 && !own.getFirst().prefix().isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE, "the principal has rules for several prefixes: name=" + name + "; pass --prefix");
        }
        return own.isEmpty() ? "" : own.getFirst().prefix();
    }

    private void requireUnchanged(final CredentialBook table, final CredentialBook changed, final NewLogin login) {
        final String known = table.prefix(login.principal()).text();
        if (!known.isEmpty() && !known.equals(changed.prefix(login.principal()).text())) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the principal exists with another prefix: name=" + name + " prefix='" + known
                            + "'; leave out --prefix, choose another name, or add a rule with: fencegate sequencer access allow");
        }
        if ((client != null || stdin) && !login.isAcceptedBy(table.verifier(login.principal()))) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the principal exists with another secret: name=" + name
                            + "; leave out --client and --stdin to keep it, or use rotate for a new one");
        }
    }

    private static void requireRoom(final CredentialBook table, final Principal principal) {
        if (table.names().size() >= CredentialBook.PRINCIPALS_MAX && !table.knows(principal)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the file already has the maximum number of principals: max=" + CredentialBook.PRINCIPALS_MAX
                            + "; remove one first");
        }
    }

    private void rotate(final Principal principal) {
        final CredentialBook table = readWith(principal);
        final LoginVerifier current = table.verifier(principal);
        if (current.isRotating()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the principal already has two secrets: name=" + principal.name()
                            + "; once its clients have the newer one, run: fencegate credentials " + file + " retire "
                            + principal.name());
        }
        final NewLogin login = newLogin(principal);
        final byte[] secret = login.secret().getBytes(StandardCharsets.UTF_8);
        store("rotated", table.with(principal, current.rotatingTo(secret)), login);
    }

    private void retire(final Principal principal) {
        final CredentialBook table = readWith(principal);
        final LoginVerifier current = table.verifier(principal);
        if (!current.isRotating()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot retire the principal's only secret: name=" + principal.name()
                            + "; give it a second one with rotate, or remove it");
        }
        replace(table.with(principal, current.newest()).format(PrivateFile.read(file)));
        printChanged("retired", principal);
    }

    private CredentialBook readWith(final Principal principal) {
        final CredentialBook table = Admissions.read(file);
        if (!table.knows(principal)) {
            throw new CommandException(ExitCode.USAGE, "no such principal: name=" + principal.name());
        }
        return table;
    }

    private NewLogin newLogin(final Principal principal) {
        return stdin ? NewLogin.of(principal, validated(principal, read())) : NewLogin.generate(principal);
    }

    /** Writes the files for a new secret, and prints the outcome. */
    private void store(final String outcome, final CredentialBook table, final NewLogin login) {
        final Principal principal = login.principal();
        final CredentialBook changed = limited(table, principal);
        requireOtherClientFile();
        if (client != null) {
            PrivateFile.create(client, login.line() + "\n");
        }
        write(changed, login);
        // A cluster's secret file holds its operator's login, so a rotation has nothing to hand out.
        final boolean isStored = "rotate".equals(action) && isOperatorOfSecret(principal);
        printStored(outcome, principal, changed.prefix(principal).text(), isStored ? null : login.secret());
    }

    private void requireOtherClientFile() {
        if (client != null
                && client.toAbsolutePath()
                        .normalize()
                        .equals(file.toAbsolutePath().normalize())) {
            throw new CommandException(ExitCode.USAGE, "--client must not be the credentials file: file=" + file);
        }
    }

    private void write(final CredentialBook changed, final NewLogin login) {
        final String entries = changed.format(Files.exists(file) ? PrivateFile.read(file) : "");
        final String text = ClusterSecret.PRINCIPAL.whole(UsedNames.with(entries, changed.names()));
        PrivateFile.replace(file, isOperatorOfSecret(login.principal()) ? withOperator(text, login) : text);
    }

    private boolean isOperatorOfSecret(final Principal principal) {
        return principal.name().equals(ClusterSecret.OPERATOR)
                && ClusterSecret.read(file).isPresent();
    }

    private static String withOperator(final String text, final NewLogin login) {
        final String others = ClusterSecret.OPERATOR_LOGIN
                .of(text)
                .lines()
                .filter(line -> !line.startsWith(ClusterSecret.OPERATOR + ":"))
                .collect(Collectors.joining("\n"));
        return ClusterSecret.OPERATOR_LOGIN.whole(others + "\n" + login.line());
    }

    private CredentialBook limited(final CredentialBook table, final Principal principal) {
        try {
            return prefix == null ? table : table.limited(principal, new NamePrefix(prefix));
        } catch (final IllegalArgumentException noPrefix) {
            throw new CommandException(ExitCode.USAGE, noPrefix.getMessage());
        }
    }

    private void printStored(
            final String outcome, final Principal principal, final String prefixText, final String secret) {
        final ObjectNode json = Json.object().put(outcome, principal.name()).put("file", file.toString());
        String text = outcome + "=" + principal.name() + " file=" + file;
        if (!prefixText.isEmpty()) {
            json.put("prefix", prefixText);
            text += " prefix=" + NameText.printable(prefixText);
        }
        if (client != null) {
            json.put("client", client.toString());
            text += " client=" + client;
        } else if (!stdin && secret != null) {
            json.put("secret", secret);
            text += " secret=" + secret;
        }
        terminal.print(rights.printsJson() ? Json.text(json) : text);
    }

    private void remove(final Principal principal) {
        final CredentialBook table = readWith(principal);
        if (isOperatorOfSecret(principal)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot remove the operator of a cluster's secret file, with whose login the servers check in: name="
                            + principal.name() + "; use rotate to replace its secret");
        }
        final CredentialBook rest = table.without(principal);
        if (rest.isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot remove the last principal: name=" + principal.name()
                            + "; to turn authentication off, unset sequencer.credentials.file and"
                            + " gateway.credentials.file");
        }
        // The file comes first, so that the login ends even if the sequencer does not respond.
        replace(UsedNames.with(rest.format(PrivateFile.read(file)), table.names()));
        printChanged("removed", principal);
        if (sequencerOption().isPresent()
                && rights.change(file, access -> RightsRequest.dropRules(principal, access))) {
            replace(UsedNames.without(PrivateFile.read(file), principal.name()));
        }
    }

    private void replace(final String text) {
        PrivateFile.replace(file, ClusterSecret.PRINCIPAL.whole(text));
    }

    private void printChanged(final String outcome, final Principal principal) {
        terminal.print(
                rights.printsJson()
                        ? Json.text(Json.object().put(outcome, principal.name()).put("file", file.toString()))
                        : outcome + "=" + principal.name() + " file=" + file);
    }

    private String read() {
        try {
            // Leaves room for a byte order mark and a line end, and still shows that a secret is too long.
            final byte[] bytes = terminal.in().readNBytes(2 * Login.SECRET_LENGTH_MAX);
            return new String(bytes, StandardCharsets.UTF_8).replaceAll("^\\uFEFF|\\R\\z", "");
        } catch (final IOException unreadable) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot read the secret from standard input: reason=" + unreadable.getMessage());
        }
    }

    private static String validated(final Principal principal, final String secret) {
        if (secret.contains("\uFFFD")) {
            throw new CommandException(ExitCode.USAGE, "a secret must be UTF-8 text; encode random bytes with base64");
        }
        if (!secret.matches("[^\\p{Cc}\\p{Zl}\\p{Zp}]*")) {
            throw new CommandException(ExitCode.USAGE, "a secret must be one line without control characters");
        }
        if (secret.matches(".*[\\p{Zs}\\uFEFF]")) {
            throw new CommandException(
                    ExitCode.USAGE, "a secret must not end with a space, because clients strip it from a login file");
        }
        try {
            Login.of(principal.name(), secret);
            return secret;
        } catch (final IllegalArgumentException noSecret) {
            throw new CommandException(ExitCode.USAGE, noSecret.getMessage());
        }
    }
}
