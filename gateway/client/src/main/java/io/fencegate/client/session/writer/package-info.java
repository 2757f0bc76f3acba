/**
 * Internal: the writer's state machine and retransmit window. Only the types marked as public API are for applications.
 */
package io.fencegate.client.session.writer;
