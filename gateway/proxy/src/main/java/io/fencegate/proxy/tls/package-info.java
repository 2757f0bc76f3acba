/** Internal: TLS for the proxy, from PEM files that are reloaded when they change. */
package io.fencegate.proxy.tls;
