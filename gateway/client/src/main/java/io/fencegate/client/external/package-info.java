/** Public API: what a lock service other than the sequencer implements, to stand behind {@code FencedLock}. */
package io.fencegate.client.external;
