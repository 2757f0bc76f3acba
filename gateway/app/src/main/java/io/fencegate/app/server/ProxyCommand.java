package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.plan.Role;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fencegate proxy}: serves locks and logs to Redis clients. */
@Command(
        name = "proxy",
        description = {
            "Run a proxy that serves locks and logs to Redis clients.",
            "It keeps no state, and may start before its servers. They are those of the client.* settings, or else"
                    + " the 'fencegate up' of its --dir. Runs until Ctrl-C or SIGTERM."
        },
        footer = {
            "",
            "Example, beside a running 'fencegate up':",
            "  $ fencegate proxy --listen 127.0.0.1:7379",
            "  $ redis-cli -p 7379 FG.ACQUIRE orders 30000",
            "",
            "Exit codes: 0 stopped by Ctrl-C or SIGTERM; 2 invalid usage or configuration, an unusable TLS file,"
                    + " or address in use; 5 internal error; 6 its own media driver's shared memory was deleted;"
                    + ServerCommand.FORCED_EXIT
        })
public final class ProxyCommand extends ServerCommand {
    @Option(names = "--listen", paramLabel = "HOST:PORT", description = "TCP address to listen on; sets proxy.listen.")
    private String listen;

    public ProxyCommand(final Terminal terminal) {
        super(terminal, Preset.PROXY);
    }

    @Override
    protected Map<String, String> flags() {
        return given(List.of(Settings.PROXY_LISTEN), listen);
    }

    @Override
    protected Plan withOptions(final Plan plan) {
        if (!plan.runs(Role.PROXY)) {
            throw new CommandException(
                    ExitCode.USAGE, "the proxy has no address: pass --listen HOST:PORT, or set proxy.listen");
        }
        return plan;
    }
}
