/** Internal: reads and truncates the Chronicle Queue segment files. */
package io.fencegate.journal.queue;
