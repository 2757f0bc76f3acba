package io.fencegate.client.log;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Objects;

/** A state that stores a snapshot only if it passes a check. */
final class VerifiedState extends ForwardingState {
    private final SnapshotCheck check;

    VerifiedState(final LogState target, final SnapshotCheck check) {
        super(target);
        this.check = Objects.requireNonNull(check, "check");
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        final Snapshot snapshot = new Snapshot();
        super.save(new DataOutputStream(snapshot));
        final boolean isRight;
        try {
            isRight = check.isRight(snapshot.input());
        } catch (final IOException | RuntimeException thrown) {
            throw new IOException(
                    "The snapshot was not stored, because it does not load. Check save and load.", thrown);
        }
        if (!isRight) {
            throw new IOException("The snapshot was not stored, because it loads another state. Check save and load.");
        }
        snapshot.writeTo(out);
    }

    /** Can be read back without a copy. */
    private static final class Snapshot extends ByteArrayOutputStream {
        DataInputStream input() {
            return new DataInputStream(new ByteArrayInputStream(buf, 0, count));
        }
    }
}
