/** Internal: idle strategies. */
package io.fencegate.codecs.idle;
