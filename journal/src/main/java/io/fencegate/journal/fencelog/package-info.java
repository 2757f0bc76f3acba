/** Internal: reads and writes the fence log and checkpoint files. */
package io.fencegate.journal.fencelog;
