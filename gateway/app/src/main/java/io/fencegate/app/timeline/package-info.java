/** Internal: draws a journal as a timeline of holders. */
package io.fencegate.app.timeline;
