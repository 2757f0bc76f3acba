/** Internal: the deterministic rules of a fetch. They decide its verdict and the offsets to send. */
package io.fencegate.storage.fetch;
