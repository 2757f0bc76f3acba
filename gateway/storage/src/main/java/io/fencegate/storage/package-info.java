/**
 * Public API: configures and runs a gateway in this process. Start with {@link io.fencegate.storage.Gateway} and
 * {@link io.fencegate.storage.GatewayConfig}.
 *
 * <p>Types and members marked "Internal" are not intended for applications.
 */
package io.fencegate.storage;
