/**
 * Internal: the proxy's backend, on the state machines of the polling client. Only the event loop uses these classes,
 * unless one says otherwise.
 */
package io.fencegate.proxy.engine;
