/** Internal: the transport that carries a client's messages through a proxy, over one TCP connection. */
package io.fencegate.client.relay;
