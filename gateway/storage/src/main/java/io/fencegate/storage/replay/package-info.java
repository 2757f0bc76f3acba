/** Internal: streams a resource's records from the journal to clients, on a separate thread. */
package io.fencegate.storage.replay;
