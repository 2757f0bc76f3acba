/** Internal: messages, logs, and the errors that end a command. */
package io.fencegate.assembly.output;
