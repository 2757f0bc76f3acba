/** Public API: runs a Spring test against an embedded Fencegate. It needs {@code fencegate-testkit} on the class path. */
package io.fencegate.spring.test;
