/** Public API: the interfaces that a lock service other than the sequencer implements to back a {@code FencedLock}. */
package io.fencegate.client.external;
