/**
 * Internal: detects damage in the log, snapshots and metadata that Aeron stores.
 *
 * <p>It relies on the file formats of Aeron's {@code Catalog}, {@code RecordingWriter}, {@code RecordingLog} and
 * {@code NodeStateFile}. No upstream issue is known that asks for these checks.
 */
package io.fencegate.cluster.aeron.files;
