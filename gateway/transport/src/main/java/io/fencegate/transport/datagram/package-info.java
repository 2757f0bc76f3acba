/** Internal: authenticates and encrypts the datagrams among servers and proxies, as {@code docs/spec/sealing.md} specifies. */
package io.fencegate.transport.datagram;
