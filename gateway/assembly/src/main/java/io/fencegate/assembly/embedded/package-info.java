/** Internal: servers inside another program's JVM, which can be stopped and started one by one. */
package io.fencegate.assembly.embedded;
