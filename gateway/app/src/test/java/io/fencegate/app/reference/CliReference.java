package io.fencegate.app.reference;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.request.ClientOptions;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders picocli's model of the commands. Options that many commands share are listed once. */
final class CliReference {
    private record SharedOptions(String title, Object mixin) {
        boolean declares(final ArgSpec argument) {
            return argument.userObject() instanceof Member member && member.getDeclaringClass() == mixin.getClass();
        }
    }

    private static final List<SharedOptions> SHARED = List.of(
            new SharedOptions("Connection options", new ClientOptions()),
            new SharedOptions("Configuration options", new ConfigurationOptions()),
            new SharedOptions("Output options", new OutputOptions()));

    private CliReference() {}

    static String render(final CommandLine root) {
        final List<CommandSpec> commands = descendants(root);
        final List<String> parts = new ArrayList<>();
        parts.add(overview(commands));
        for (final SharedOptions shared : SHARED) {
            final CommandSpec mixin = CommandSpec.forAnnotatedObject(shared.mixin());
            parts.add("## " + shared.title() + "\n");
            parts.add(table(arguments(mixin).filter(shared::declares).toList()));
        }
        commands.forEach(command -> parts.addAll(section(command)));
        return String.join("\n", parts);
    }

    private static List<CommandSpec> descendants(final CommandLine parent) {
        final List<CommandSpec> commands = new ArrayList<>();
        for (final CommandLine child : parent.getSubcommands().values()) {
            if (!child.getCommandSpec().usageMessage().hidden()) {
                commands.add(child.getCommandSpec());
                commands.addAll(descendants(child));
            }
        }
        return commands;
    }

    private static String overview(final List<CommandSpec> commands) {
        final StringBuilder table = new StringBuilder(Markdown.header("Command", "Purpose"));
        for (final CommandSpec command : commands) {
            table.append(Markdown.row(
                    link(name(command)), Markdown.text(command.usageMessage().description()[0])));
        }
        return table.toString();
    }

    private static List<String> section(final CommandSpec command) {
        final List<String> parts = new ArrayList<>();
        parts.add("## " + name(command) + "\n");
        parts.add(Markdown.block(synopsis(command)));
        parts.add(Markdown.text(String.join("\n", command.usageMessage().description()))
                        .strip() + "\n");
        final List<ArgSpec> own = arguments(command)
                .filter(argument -> SHARED.stream().noneMatch(shared -> shared.declares(argument)))
                .toList();
        if (!own.isEmpty()) {
            parts.add(table(own));
        }
        final String links = SHARED.stream()
                .filter(shared -> arguments(command).anyMatch(shared::declares))
                .map(shared -> link(shared.title().toLowerCase(Locale.ROOT)))
                .collect(Collectors.joining(", "));
        if (!links.isEmpty()) {
            parts.add("Takes the " + links + ".\n");
        }
        for (final String paragraph :
                String.join("\n", command.usageMessage().footer()).strip().split("\n\n")) {
            if (paragraph.contains("\n  ")) {
                parts.add(Markdown.block(paragraph));
            } else if (!paragraph.isEmpty()) {
                parts.add(Markdown.text(paragraph) + "\n");
            }
        }
        return parts;
    }

    private static String synopsis(final CommandSpec command) {
        final String[] custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            return String.join("\n", custom);
        }
        final StringBuilder synopsis = new StringBuilder("fencegate " + name(command));
        for (final ArgSpec argument : arguments(command).toList()) {
            final String label = label(argument) + (argument.isMultiValue() ? "..." : "");
            if (argument.group() != null && argument.group().exclusive()) {
                final List<OptionSpec> alternatives = argument.group().options();
                synopsis.append(argument == alternatives.get(0) ? " (" : " | ")
                        .append(label)
                        .append(argument == alternatives.get(alternatives.size() - 1) ? ")" : "");
            } else if (argument.required()) {
                synopsis.append(' ').append(label);
            } else if (argument.isPositional()) {
                synopsis.append(" [").append(label).append(']');
            }
        }
        return synopsis + (command.subcommands().isEmpty() ? "" : " [COMMAND]") + " [OPTIONS]";
    }

    private static String table(final List<ArgSpec> arguments) {
        final StringBuilder table = new StringBuilder(Markdown.header("Argument", "Description"));
        for (final ArgSpec argument : arguments) {
            table.append(Markdown.row(
                    Markdown.code(label(argument)), Markdown.text(String.join(" ", argument.description()))));
        }
        return table.toString();
    }

    private static Stream<ArgSpec> arguments(final CommandSpec command) {
        return Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
                .filter(argument -> !argument.hidden());
    }

    private static String label(final ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
        }
        return argument.paramLabel();
    }

    private static String name(final CommandSpec command) {
        return command.qualifiedName().substring("fencegate ".length());
    }

    private static String link(final String heading) {
        return "[" + heading + "](#" + heading.replace(' ', '-') + ")";
    }
}
