/** Internal: decodes the files and values that people type. */
package io.fencegate.codecs.text;
