/** Internal: the proxy's commands, from their arguments to their replies. */
package io.fencegate.proxy.command;
