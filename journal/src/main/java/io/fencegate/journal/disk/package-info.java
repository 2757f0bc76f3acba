/** Internal: the journal's directory layout and file system operations. */
package io.fencegate.journal.disk;
