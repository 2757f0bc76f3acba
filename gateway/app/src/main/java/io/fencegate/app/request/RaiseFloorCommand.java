package io.fencegate.app.request;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.Floor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code fencegate raise-floor}: makes the sequencer issue only tokens above a given one. */
@Command(
        name = "raise-floor",
        description = {
            "Make the sequencer issue only tokens above a given token.",
            "Use this after rebuilding a sequencer that has no seal key."
                    + " With a seal key, clients raise the token floor themselves, using the proof in the"
                    + " gateway's refusal."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate raise-floor 7696581394437",
            "  FLOOR_RAISED above token=7696581394437 (7/5) termOffset=65536",
            "",
            "Exit codes: 0 all future tokens are higher (FLOOR_RAISED or FLOOR_KEPT);"
                    + " 1 refused (for example, no higher token is left); 2 invalid usage; 3 sequencer unreachable."
        })
public final class RaiseFloorCommand extends ClientCommand {
    @Parameters(
            paramLabel = "TOKEN",
            description = "Highest token that any gateway has seen, from a refusal or from audit:"
                    + " a number (7696581394437) or term/serial (7/5).")
    private String given;

    private long token;

    public RaiseFloorCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        token = Formats.parseToken(given);
    }

    @Override
    protected int execute(final FencegateClient client) {
        final Floor floor = client.healer().raiseFloor(token);
        final String verdict = floor.isRaised() ? "FLOOR_RAISED" : "FLOOR_KEPT";
        print(
                Formats.putToken(Json.object().put("verdict", verdict), token).put("termOffset", floor.termOffset()),
                verdict + " above token=" + Formats.token(token) + " termOffset=" + floor.termOffset());
        return ExitCode.DONE.code();
    }
}
