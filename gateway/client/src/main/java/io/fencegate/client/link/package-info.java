/** Internal: the media driver connection, call timing and thread checks. */
package io.fencegate.client.link;
