/** Internal: waking sleeping agents and media drivers. Released signatures have this package's name. */
package io.fencegate.transport.wakeup;
