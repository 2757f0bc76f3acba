/** Internal: the settings and failures of servers inside another program's JVM. */
package io.fencegate.assembly.embedded;
