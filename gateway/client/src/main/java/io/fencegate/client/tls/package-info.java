/** Internal: reads the TLS files of clients and proxies, and checks host names. */
package io.fencegate.client.tls;
