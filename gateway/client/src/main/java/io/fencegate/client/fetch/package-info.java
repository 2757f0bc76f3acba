/** Internal: the connection that carries a client's fetches and lists to a gateway. */
package io.fencegate.client.fetch;
