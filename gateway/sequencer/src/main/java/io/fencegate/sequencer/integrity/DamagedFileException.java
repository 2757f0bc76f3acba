package io.fencegate.sequencer.integrity;

import java.nio.file.Path;

/** A file of a sequencer node is corrupt or missing. The message names the file and the remedy. Any thread. */
public final class DamagedFileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Reports a file.
     *
     * @param file that is damaged
     * @param reason what is wrong with it
     */
    public DamagedFileException(final Path file, final String reason) {
        super("a sequencer file is damaged: file=" + file + " reason=" + reason
                + "; move this node's directory away and start it again: it copies the log from the other nodes."
                + " A single node starts empty instead, so first let its leases expire");
    }
}
