/** Internal: the command line: its entry point, and the tree of commands. */
package io.fencegate.app;
