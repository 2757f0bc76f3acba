/** Internal: the keyed hash of seals and of the name index. */
package io.fencegate.core.hash;
