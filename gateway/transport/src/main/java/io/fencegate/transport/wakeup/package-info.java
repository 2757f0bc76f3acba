/** Internal: waking sleeping agents and media drivers. */
package io.fencegate.transport.wakeup;
