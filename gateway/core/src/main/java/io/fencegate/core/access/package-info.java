/** Internal: the sequencer's access control. Only the types marked as public API are for applications. */
package io.fencegate.core.access;
