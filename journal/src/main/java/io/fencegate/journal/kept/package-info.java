/** Internal: kept files, which hold the records that must outlive the segments that retention removes. */
package io.fencegate.journal.kept;
