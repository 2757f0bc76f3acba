package io.fencegate.jdbc;

import io.fencegate.testsupport.TestDatabase;

/** Fenced transactions on MariaDB. */
class MariaDbTest extends FencedTransactionScenarios {
    MariaDbTest() {
        super(TestDatabase.Kind.MARIADB);
    }
}
