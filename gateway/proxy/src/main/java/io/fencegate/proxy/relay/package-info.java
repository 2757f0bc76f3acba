/** Internal: carries the messages of Java clients between their sockets and the servers. */
package io.fencegate.proxy.relay;
