/** Internal: idle strategies. */
package io.fencegate.transport.idle;
