/*
 * Runs a program with the delays of sync-delay.c. It is for programs that make system calls without the C library, as
 * those in Go do. A seccomp filter holds each sync until a child process lets it continue. It needs Linux 5.5.
 */
#include "sync-delay.c"

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>

#define CONCURRENT_SYNCS 8

static int listener;

static void check(int is_ok, const char *call) {
    if (!is_ok) {
        perror(call);
        exit(1);
    }
}

static void install_filter(void) {
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 3, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_msync, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
    };
    struct sock_fprog filter = {sizeof rules / sizeof rules[0], rules};
    check(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0, "prctl");
    listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &filter);
    check(listener >= 0, "seccomp");
}

/* ENOENT means that a signal has interrupted the sync. */
static void *delay_syncs(void *unused) {
    for (;;) {
        struct seccomp_notif request = {0};
        if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &request) != 0) {
            check(errno == EINTR || errno == ENOENT, "ioctl");
            continue;
        }
        await_disk();
        struct seccomp_notif_resp response = {.id = request.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
        check(ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response) == 0 || errno == ENOENT, "ioctl");
    }
}

int main(int count, char **arguments) {
    if (count < 2) {
        fputs("usage: sync-delay-exec PROGRAM [ARGUMENT...]\n", stderr);
        return 2;
    }
    install_filter();
    const pid_t program = getpid();
    const pid_t child = fork();
    check(child >= 0, "fork");
    if (child > 0) {
        check(execvp(arguments[1], arguments + 1) == 0, arguments[1]);
    }
    check(prctl(PR_SET_PDEATHSIG, SIGKILL) == 0, "prctl");
    if (getppid() != program) {
        return 0;
    }
    for (int i = 1; i < CONCURRENT_SYNCS; i++) {
        pthread_t thread;
        errno = pthread_create(&thread, NULL, delay_syncs, NULL);
        check(errno == 0, "pthread_create");
    }
    delay_syncs(NULL);
}
