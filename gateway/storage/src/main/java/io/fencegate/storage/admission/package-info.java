/**
 * Internal: connects, authenticates and disconnects clients, keeping media driver calls off the event loop.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.storage.admission;
