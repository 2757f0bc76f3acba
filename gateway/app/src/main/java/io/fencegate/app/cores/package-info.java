/** Internal: the commands that plan cores and measure their jitter. */
package io.fencegate.app.cores;
