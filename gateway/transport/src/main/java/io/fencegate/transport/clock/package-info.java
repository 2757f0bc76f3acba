/** Internal: the media driver's clock. */
package io.fencegate.transport.clock;
