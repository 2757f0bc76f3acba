package io.fencegate.app;

import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** Renders the list of commands in the help, under a heading for each task. */
final class GroupedCommands implements IHelpSectionRenderer {
    @Override
    public String render(final Help help) {
        final Map<String, Help> commands = help.subcommands();
        // One list is rendered and then divided, so that all groups have the same columns.
        final StringBuilder text = new StringBuilder();
        Subcommand.Group current = null;
        for (final String line : help.commandList(commands).split("\\R")) {
            final String word = line.replaceAll("\033\\[[\\d;]*m", "").replaceFirst("^ {2}(\\S+) .*", "$1");
            if (commands.containsKey(word) && Subcommand.groupOf(word) != current) {
                current = Subcommand.groupOf(word);
                text.append("%n%s:%n".formatted(current.heading()));
            }
            text.append(line).append(System.lineSeparator());
        }
        return text.toString();
    }
}
