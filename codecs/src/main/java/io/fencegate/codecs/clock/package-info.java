/** Internal: the media driver's clock. */
package io.fencegate.codecs.clock;
