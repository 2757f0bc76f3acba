package io.fencegate.app.server;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.journal.Floor;
import picocli.CommandLine.Option;

/** The {@code --floor} option: a token floor that replaces the fences which a gateway has lost. */
final class FloorOption {
    @Option(
            names = "--floor",
            paramLabel = "TOKEN",
            description = "Token floor: refuse all tokens below TOKEN, for every resource."
                    + " Required once after the journal was lost or restored from a backup;"
                    + " use a newly issued token. Use 0 for a new gateway."
                    + " The floor is stored and never decreases.")
    private String token;

    /** Returns the token floor, or {@link Floor#UNTOLD} if the option was not given. */
    Floor floor(final Configuration configuration) {
        if (token == null) {
            return Floor.UNTOLD;
        }
        if ("0".equals(token)) {
            return Floor.NONE;
        }
        return new Floor(
                configuration.get(Settings.TOKENS_ISSUER).isExternal()
                        ? Formats.parseNumber("--floor", token)
                        : Formats.parseToken(token));
    }
}
