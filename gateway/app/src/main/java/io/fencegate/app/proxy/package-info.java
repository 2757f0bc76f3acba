/** Internal: runs the proxy for Redis clients, alone or in {@code up}. */
package io.fencegate.app.proxy;
