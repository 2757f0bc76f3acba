package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.journal.Floor;
import picocli.CommandLine.Option;

/** The {@code --floor} option: a token floor that replaces the fences which a gateway has lost. */
final class FloorOption {
    @Option(
            names = "--floor",
            paramLabel = "TOKEN",
            description = "Token floor: refuse all tokens below TOKEN, for every resource."
                    + " Use 0 for a new gateway, or for a copy of a journal that has not been used since."
                    + " With external tokens, pass a new one after the journal was lost or restored;"
                    + " otherwise --replace gets the floor. It is stored and never decreases.")
    private String token;

    /** Like {@link #floor(Configuration)}, for a command that has {@code --replace}. */
    Floor floor(final Configuration configuration, final boolean replaces) {
        final Floor floor = floor(configuration);
        if (replaces && floor.equals(Floor.NOTHING_LOST)) {
            throw new CommandException(ExitCode.USAGE, "--replace needs a floor above 0; leave out --floor to get one");
        }
        return floor;
    }

    /** Returns the token floor, or {@link Floor#NOT_GIVEN} if the option was not given. */
    Floor floor(final Configuration configuration) {
        if (token == null) {
            return Floor.NOT_GIVEN;
        }
        if ("0".equals(token)) {
            return Floor.NOTHING_LOST;
        }
        return new Floor(
                configuration.get(Settings.TOKENS_ISSUER).isExternal()
                        ? Formats.parseNumber("--floor", token)
                        : Formats.parseToken(token));
    }
}
