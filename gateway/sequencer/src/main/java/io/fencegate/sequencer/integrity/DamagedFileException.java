package io.fencegate.sequencer.integrity;

import java.nio.file.Path;

/** Public API: thrown when a sequencer node's file is corrupt or missing. The message names the file and the remedy. */
public final class DamagedFileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception that names the file.
     *
     * @param file the damaged file
     * @param reason a human-readable description of the damage
     */
    public DamagedFileException(final Path file, final String reason) {
        super("a sequencer file is damaged: file=" + file + " reason=" + reason
                + "; move this node's directory away and start it again: it copies the log from the other nodes."
                + " A single node starts empty instead, so add --set sequencer.grant.delay=DURATION,"
                + " above the longest TTL in use");
    }
}
