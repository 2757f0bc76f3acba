/** Internal: the names, records and queries of a semaphore, which the connection and the proxy share. */
package io.fencegate.client.semaphore;
