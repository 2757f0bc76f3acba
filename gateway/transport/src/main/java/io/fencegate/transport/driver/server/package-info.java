/** Internal: the channel endpoints, input validation, name resolver and port manager of a server's media driver. */
package io.fencegate.transport.driver.server;
