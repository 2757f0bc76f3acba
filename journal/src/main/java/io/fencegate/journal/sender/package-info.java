/** Internal: finds who sent a write. A write stores no identity, so that is the last open of its handle. */
package io.fencegate.journal.sender;
