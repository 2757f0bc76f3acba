package io.fencegate.app.cli;

import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Mixin;

/**
 * The base of commands that take a server's settings and data directory, but run no server.
 *
 * <p>Runs on the main thread.
 */
public abstract class ConfiguredCommand extends PrintingCommand {
    @Mixin
    private ConfigurationOptions options;

    protected ConfiguredCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public final Integer call() {
        return options.run(terminal(), json(), flags(), this::execute);
    }

    /** Does the command's work, and returns the exit code. */
    protected abstract int execute(Configuration configuration);

    /** Returns the command's own options that stand for settings, by the setting's name. */
    protected Map<String, String> flags() {
        return Map.of();
    }

    /** Returns the absolute path of the data directory. */
    protected final Path directory() {
        return options.directory(terminal());
    }
}
