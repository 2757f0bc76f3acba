/** Internal: carries the commands of all Java clients with one login over one session with the sequencer. */
package io.fencegate.proxy.sequencer;
