package io.fencegate.spring;

import io.fencegate.testsupport.TestDatabase;

/** Web requests on MariaDB. */
class MariaDbRequestTest extends RequestScenarios {
    MariaDbRequestTest() {
        super(TestDatabase.Kind.MARIADB);
    }
}
