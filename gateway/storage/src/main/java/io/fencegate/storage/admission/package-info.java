/**
 * Internal: connects, authenticates and disconnects clients, keeping media driver calls off the event loop.
 */
package io.fencegate.storage.admission;
