/** Internal: the settings, and how they are read and validated. */
package io.fencegate.assembly.config;
