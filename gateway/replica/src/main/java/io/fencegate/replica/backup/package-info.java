/** Internal: finds out whether a member's journal has every acknowledged write, before it is backed up. */
package io.fencegate.replica.backup;
