/** Internal: serves fetches, lists and replays from the journal's index, on a separate thread. */
package io.fencegate.storage.replay;
