package io.fencegate.client.log;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Objects;

/** Passes every call to another state, which gets each record in the form that it takes. A subclass changes one call. */
class ForwardingState implements BufferState {
    private final LogState target;

    ForwardingState(final LogState target) {
        this.target = Objects.requireNonNull(target, "state");
    }

    @Override
    public void apply(final LogRecord record) {
        target.apply(record);
    }

    @Override
    public void applyView(final LogRecordView record) {
        if (target instanceof BufferState buffered) {
            buffered.applyView(record);
        } else {
            target.apply(record.copy());
        }
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        target.save(out);
    }

    @Override
    public void load(final DataInputStream in) throws IOException {
        target.load(in);
    }

    @Override
    public boolean acceptsSnapshot(final long offset) {
        return target.acceptsSnapshot(offset);
    }
}
