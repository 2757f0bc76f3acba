/**
 * Internal: configures and runs a gateway in this process. Start with {@link io.fencegate.storage.Gateway} and
 * {@link io.fencegate.storage.GatewayConfig}.
 */
package io.fencegate.storage;
