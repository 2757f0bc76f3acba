/** Internal: idle strategies. Released signatures have this package's name. */
package io.fencegate.transport.idle;
