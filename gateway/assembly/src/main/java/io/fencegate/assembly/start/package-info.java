/** Internal: the rules that decide whether a data directory may start, and with which token floor. No I/O. */
package io.fencegate.assembly.start;
