/** Internal: the steps of a resize and of a replacement, as their commands take them. */
package io.fencegate.assembly.change;
