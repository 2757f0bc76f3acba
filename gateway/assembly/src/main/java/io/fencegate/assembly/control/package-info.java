/** Internal: the host list, and the requests with which hosts and operators change it. */
package io.fencegate.assembly.control;
