/** Public API: a ShedLock provider whose jobs can make fenced writes. */
package io.fencegate.shedlock;
