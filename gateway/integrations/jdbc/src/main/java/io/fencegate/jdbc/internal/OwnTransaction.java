package io.fencegate.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A fenced transaction that this library begins. Closing it rolls back what is not committed. */
public final class OwnTransaction implements AutoCloseable {
    private final Connection connection;
    private final List<Claim> claims;
    private final boolean wasAutoCommit;

    /** One for each claim, because a table tracks the named locks of its fence. */
    private final List<FenceTable> tables = new ArrayList<>();

    private final List<TransactionFence> fences = new ArrayList<>();

    public OwnTransaction(final Connection connection, final List<Claim> claims) throws SQLException {
        this.connection = connection;
        this.claims = claims;
        for (int i = 0; i < claims.size(); i++) {
            tables.add(FenceTable.of(connection));
        }
        wasAutoCommit = connection.getAutoCommit();
        if (!wasAutoCommit && tables.get(0).isInTransaction()) {
            throw new SQLException("The connection is already in a transaction, which this call would commit."
                    + " In Spring, use the bean FencedTransactionTemplate.");
        }
    }

    /** Returns the guard of the connection that the work gets. */
    public GuardedConnection guard() {
        return new GuardedConnection(tables.get(0));
    }

    public void commitWork() throws SQLException {
        for (final TransactionFence fence : fences) {
            fence.prepareCommit();
        }
        commit();
    }

    /** Waits for earlier transactions, and stores the tokens. */
    public void raise() throws SQLException {
        begin();
        commitTokens();
    }

    /** A raised fence is committed first, so that it stays even if the work fails. */
    public void begin() throws SQLException {
        connection.setAutoCommit(true);
        for (int i = 0; i < claims.size(); i++) {
            final Claim claim = claims.get(i);
            claim.refuseIfStale(tables.get(i).tokenOrCreate(claim.name()));
        }
        connection.setAutoCommit(false);
        while (true) {
            try {
                if (!enter()) {
                    return;
                }
                commitTokens();
            } catch (final SQLException failure) {
                if (!FenceTable.isSerializationFailure(failure)) {
                    throw failure;
                }
                exit(false);
            }
        }
    }

    /** Returns whether it has raised a fence. */
    private boolean enter() throws SQLException {
        boolean hasRaised = false;
        for (int i = 0; i < claims.size(); i++) {
            final TransactionFence fence =
                    new TransactionFence(tables.get(i), claims.get(i).share());
            fences.add(fence);
            hasRaised |= fence.enter();
        }
        return hasRaised;
    }

    private void commitTokens() throws SQLException {
        for (final TransactionFence fence : fences) {
            fence.prepareCommitOfToken();
        }
        commit();
    }

    private void commit() throws SQLException {
        tables.forEach(FenceTable::allowEnd);
        connection.commit();
        exit(true);
    }

    private void exit(final boolean hasCommitted) {
        fences.forEach(fence -> fence.exit(hasCommitted));
        fences.clear();
    }

    /** A failure here must not pass for that of a commit that has succeeded, and leaves the connection unusable. */
    @Override
    public void close() {
        exit(false);
        try {
            connection.setAutoCommit(wasAutoCommit);
        } catch (final SQLException broken) {
            // Its pool discards it.
        }
    }
}
