package io.fencegate.app.cli;

import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of {@code --node}: an index, or {@code hostname}. Declare the option with
 * {@code converter = NodeChoice.Converter.class}.
 *
 * <p>Not thread-safe.
 */
public final class NodeChoice {
    /** The end of the option's description. */
    public static final String HELP =
            " 'hostname' selects the entry with this host's name, or else the number that ends the name, as in web-2.";

    private static final String HOSTNAME = "hostname";

    /** A name that ends in an IP address, such as {@code ip-10-0-0-1}, has no ordinal. */
    private static final Pattern ORDINAL = Pattern.compile("(?![^.]*(?:-\\d+){4}(?:\\.|$))[^.]*-(\\d{1,9})(?:\\..*)?");

    private OptionalInt given;

    private NodeChoice(final OptionalInt given) {
        this.given = given;
    }

    /** Parses the option. */
    public static final class Converter implements ITypeConverter<NodeChoice> {
        @Override
        public NodeChoice convert(final String text) {
            try {
                return new NodeChoice(
                        HOSTNAME.equalsIgnoreCase(text) ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text)));
            } catch (final NumberFormatException invalid) {
                throw new TypeConversionException("'" + text + "' is neither a node's index nor the word " + HOSTNAME);
            }
        }
    }

    /**
     * Returns the node's index. The caller checks the range of one that was given as a number.
     *
     * @param members the setting that lists the nodes
     * @throws CommandException USAGE if the host name selects no node, or several
     */
    public int index(final Configuration configuration, final Setting<List<String>> members, final Terminal terminal) {
        if (given.isEmpty()) {
            given = OptionalInt.of(
                    indexOfHost(hostName(terminal), members.name(), configuration.get(members), terminal::printNotice));
        }
        return given.getAsInt();
    }

    static int indexOfHost(
            final String hostName, final String setting, final List<String> members, final Consumer<String> notices) {
        if (members.isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE, setting + " is not set: --node needs the addresses of all nodes, in order");
        }
        final String own = normalize(hostName);
        int[] matches = matching(members, own::equals);
        if (matches.length == 0) {
            matches = matching(members, host -> host.startsWith(own + ".") || own.startsWith(host + "."));
        }
        if (matches.length == 1) {
            return matches[0];
        }
        final Matcher ordinal = ORDINAL.matcher(own);
        if (matches.length == 0 && ordinal.matches() && Integer.parseInt(ordinal.group(1)) < members.size()) {
            final int index = Integer.parseInt(ordinal.group(1));
            notices.accept(
                    "--node hostname chose node " + index + " by the number that ends the host name, which matches"
                            + " no entry of " + setting + ": hostname=" + hostName + " address=" + members.get(index));
            return index;
        }
        final String reason = matches.length > 1
                ? "the host name matches several nodes"
                : "the host name matches no node, and does not end in -0 to -" + (members.size() - 1);
        throw new CommandException(
                ExitCode.USAGE,
                "cannot use --node hostname: " + reason + ": hostname=" + hostName + " " + setting + "="
                        + String.join(",", members) + "; pass the index instead");
    }

    private static int[] matching(final List<String> members, final Predicate<String> isOwnHost) {
        return IntStream.range(0, members.size())
                .filter(i -> isOwnHost.test(
                        normalize(members.get(i).substring(0, members.get(i).lastIndexOf(':')))))
                .toArray();
    }

    private static String normalize(final String host) {
        return host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }

    /** The variable comes first, so that a pod on its host's network can still go by its own name. */
    private static String hostName(final Terminal terminal) {
        final String variable =
                terminal.environment().getOrDefault("HOSTNAME", "").strip();
        if (!variable.isEmpty()) {
            return variable;
        }
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (final IOException notLinux) {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (final UnknownHostException unknown) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "cannot use --node hostname: " + unknown.getMessage() + "; set HOSTNAME, or pass the index");
            }
        }
    }
}
