/** Internal: address parsing and discovery, shared by the client library and the CLI. */
package io.fencegate.client.connection.address;
