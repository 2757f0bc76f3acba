/** Public API: an embedded Fencegate for tests, and its JUnit extension. */
package io.fencegate.testkit;
