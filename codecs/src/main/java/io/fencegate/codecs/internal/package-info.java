/** File operations that the journal and the Raft host share. Internal: not part of the API. */
package io.fencegate.codecs.internal;
