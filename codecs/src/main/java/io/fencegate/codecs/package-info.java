/** Internal: limits and constants of the wire and journal formats. */
package io.fencegate.codecs;
