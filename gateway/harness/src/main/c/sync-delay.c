/* Preloaded into a server, this delays each sync by as many milliseconds as the file $SYNC_DELAY has bytes. */
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define STEP_MS 20

static long delay_ms(void) {
    const char *path = getenv("SYNC_DELAY");
    struct stat file;
    return path != NULL && stat(path, &file) == 0 ? file.st_size : 0;
}

/* The delay is read at each step, so that a sync that hangs ends with the fault. */
static void await_disk(void) {
    long left_ms;
    for (long waited_ms = 0; (left_ms = delay_ms() - waited_ms) > 0; waited_ms += STEP_MS) {
        usleep((left_ms < STEP_MS ? left_ms : STEP_MS) * 1000);
    }
}

int fsync(int descriptor) {
    await_disk();
    return syscall(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    await_disk();
    return syscall(SYS_fdatasync, descriptor);
}

int msync(void *address, size_t length, int flags) {
    await_disk();
    return syscall(SYS_msync, address, length, flags);
}
