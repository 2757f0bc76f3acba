/** Internal: waking sleeping agents and media drivers. */
package io.fencegate.codecs.wakeup;
