/** Internal: how a member gets its journal, by opening its own or copying a peer's over TCP. */
package io.fencegate.replica.transfer;
