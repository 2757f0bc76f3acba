/** Internal: text file decoding. */
package io.fencegate.codecs.text;
