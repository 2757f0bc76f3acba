/** Internal: backups of a running gateway's journal. */
package io.fencegate.journal.backup;
