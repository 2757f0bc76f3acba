/** Internal: what the proxy's commands need from Fencegate, without RESP and without Aeron. */
package io.fencegate.proxy.backend;
