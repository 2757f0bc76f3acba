package io.fencegate.spring;

import io.fencegate.testsupport.TestDatabase;

/** Web requests on PostgreSQL. */
class PostgresqlRequestTest extends RequestScenarios {
    PostgresqlRequestTest() {
        super(TestDatabase.Kind.POSTGRESQL);
    }
}
