package io.fencegate.jdbc;

import io.fencegate.testsupport.TestDatabase;

/** Fenced transactions on PostgreSQL. */
class PostgresqlTest extends FencedTransactionScenarios {
    PostgresqlTest() {
        super(TestDatabase.Kind.POSTGRESQL);
    }
}
