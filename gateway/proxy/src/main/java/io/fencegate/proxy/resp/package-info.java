/** Internal: the parser and the encoder of the Redis protocol, RESP. */
package io.fencegate.proxy.resp;
