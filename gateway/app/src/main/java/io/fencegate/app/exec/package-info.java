/** Internal: starts a user's program with the argument and environment bytes that the user gave. */
package io.fencegate.app.exec;
