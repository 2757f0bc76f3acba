/** Internal: the deterministic cursor that reads a resource by offset. */
package io.fencegate.client.session.reader;
