/** Internal: the proxy's client connections, with their pipelines and limits. */
package io.fencegate.proxy.connection;
