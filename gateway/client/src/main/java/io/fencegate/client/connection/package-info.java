/**
 * Public API: thread-safe locks, leader election and fenced writes. Start with
 * {@link io.fencegate.client.connection.FencegateConnection}.
 */
package io.fencegate.client.connection;
