package io.fencegate.app.process;

import io.fencegate.assembly.config.Setting;

/**
 * A child process that runs a sequencer, media driver or gateway.
 *
 * @param process the process
 * @param ready its READY line, which has the client settings that reach it
 */
public record ServerProcess(ChildProcess process, String ready) {
    /** Returns the value of a client setting in the READY line. */
    public String endpoint(final Setting<?> setting) {
        for (final String part : ready.split(" ")) {
            if (part.startsWith(setting.name() + "=")) {
                return part.substring(setting.name().length() + 1);
            }
        }
        throw new IllegalStateException("missing from the READY line: setting=" + setting.name() + " ready=" + ready);
    }
}
