package io.fencegate.jdbc.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which SQL ends a transaction on PostgreSQL. */
class PostgresScriptTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "rollback",
                "ROLLBACK WORK AND CHAIN",
                "\tAbort;",
                "BEGIN;UPDATE t SET n = 1;END",
                "PREPARE/**/TRANSACTION 'x'",
                "/* a /* b */ ' */ COMMIT",
                "-- it's\nCOMMIT",
                "ROLLBACK -- TO s",
                "SELECT '\\'; COMMIT; SELECT ''",
                "SELECT a$b$; COMMIT; SELECT a$b$",
                "CREATE PROCEDURE p() BEGIN ATOMIC SELECT 1; END; END"
            })
    void findsAnEnd(final String sql) {
        assertNotNull(PostgresScript.firstTransactionEnd(sql));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ROLLBACK TO s",
                "rollback transaction to savepoint s",
                "SELECT 'it''s; COMMIT ', \"; END \"",
                "SELECT E'\\'; COMMIT '",
                "DO $x$ BEGIN PERFORM $$a$$; END $x$",
                "SELECT CASE WHEN a THEN 1 END -- ; COMMIT",
                "/* /* */ ; COMMIT",
                "CREATE TEMP TABLE t (n int) ON COMMIT DROP",
                "CREATE PROCEDURE p() BEGIN ATOMIC SELECT 1; END"
            })
    void acceptsOtherSql(final String sql) {
        assertNull(PostgresScript.firstTransactionEnd(sql));
    }

    @Test
    void readsLongLiterals() {
        final String text = "a\\n''".repeat(100_000);
        assertEquals("ABORT", PostgresScript.firstTransactionEnd("SELECT E'" + text + "', $$" + text + "$$; abort"));
    }
}
