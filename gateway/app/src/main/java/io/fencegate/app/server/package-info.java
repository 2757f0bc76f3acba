/** Internal: the commands that create, check, run and change servers. */
package io.fencegate.app.server;
