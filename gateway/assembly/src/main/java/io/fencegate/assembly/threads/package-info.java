/** Internal: the threads of servers, and their cores. */
package io.fencegate.assembly.threads;
