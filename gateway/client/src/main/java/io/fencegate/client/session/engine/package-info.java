/** Internal: the lease state machine, and the engine that runs one for each lease of a client. */
package io.fencegate.client.session.engine;
