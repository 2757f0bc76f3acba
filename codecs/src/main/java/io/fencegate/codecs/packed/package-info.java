/** Internal: flyweights for the lists that wire messages carry as one variable-length field. */
package io.fencegate.codecs.packed;
