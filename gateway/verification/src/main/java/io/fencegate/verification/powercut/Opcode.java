package io.fencegate.verification.powercut;

/** The FUSE requests that a disk needs. */
enum Opcode {
    LOOKUP(1),
    FORGET(2),
    GETATTR(3),
    SETATTR(4),
    OPEN(14),
    READ(15),
    WRITE(16),
    STATFS(17),
    RELEASE(18),
    FSYNC(20),
    FLUSH(25),
    INIT(26),
    OPENDIR(27),
    RELEASEDIR(29),
    INTERRUPT(36),
    BATCH_FORGET(42),
    /** Any other request, which is reported as not implemented. */
    OTHER(0);

    private final int code;

    Opcode(final int code) {
        this.code = code;
    }

    static Opcode of(final int code) {
        for (final Opcode opcode : values()) {
            if (opcode.code == code) {
                return opcode;
            }
        }
        return OTHER;
    }
}
