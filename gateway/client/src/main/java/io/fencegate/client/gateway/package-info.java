/** Internal: the Aeron transport between a client and a gateway. */
package io.fencegate.client.gateway;
