/** Internal: what a host is asked to run. No I/O. */
package io.fencegate.assembly.plan;
