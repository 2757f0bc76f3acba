/** Public API: an embedded Fencegate for tests, and its JUnit 5 extension. */
package io.fencegate.testkit;
