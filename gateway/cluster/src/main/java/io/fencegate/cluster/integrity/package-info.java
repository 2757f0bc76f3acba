/** Internal: the exceptions for a damaged Raft directory, and the mark that reveals a log that has lost its end. */
package io.fencegate.cluster.integrity;
