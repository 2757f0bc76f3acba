/** Internal: the channel endpoints and the name resolver of a client's embedded media driver. */
package io.fencegate.transport.driver.client;
