/** Internal: the life of a server process: its components, signals and halt. */
package io.fencegate.assembly.process;
