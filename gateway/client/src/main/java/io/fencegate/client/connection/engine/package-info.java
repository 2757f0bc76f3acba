/** Internal: the event loop and state machines that share one polling client between threads. */
package io.fencegate.client.connection.engine;
