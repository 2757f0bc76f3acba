/** Public API: files in an ordinary or shared directory, fenced by any rising token, without a gateway. */
package io.fencegate.client.file;
