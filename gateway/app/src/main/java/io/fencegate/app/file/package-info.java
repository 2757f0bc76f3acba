/** Internal: the commands of the fenced file store. */
package io.fencegate.app.file;
