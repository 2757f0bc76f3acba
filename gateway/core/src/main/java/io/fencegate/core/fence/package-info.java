/** Internal: the gateway's fence table and fencing rules. */
package io.fencegate.core.fence;
