/** Internal: the layout of a data directory. */
package io.fencegate.assembly.directory;
