/** Internal: the commands that work on a journal directory. */
package io.fencegate.app.journal;
