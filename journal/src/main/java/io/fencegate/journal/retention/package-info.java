/** Internal: decides which records outlive retention, and removes segments once those are safe. */
package io.fencegate.journal.retention;
