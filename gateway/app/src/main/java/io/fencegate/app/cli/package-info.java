/** Internal: the options, output, logging and exit codes that commands share. */
package io.fencegate.app.cli;
