/** Internal: starts the servers of one process, and stops them in reverse order. Begin at {@code Host}. */
package io.fencegate.assembly;
