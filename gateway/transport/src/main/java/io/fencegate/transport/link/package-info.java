/** Internal: TLS connections among a cluster's hosts, and the keys and state that seal their traffic. */
package io.fencegate.transport.link;
