/**
 * Public API: the polling client, its settings and its fenced writers. Start with {@link
 * io.fencegate.client.FencegateClient}.
 */
package io.fencegate.client;
