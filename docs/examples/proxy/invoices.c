// Issues invoice numbers without a gap or a repeat. Start it twice: one process leads, and the other stands by.
//
//   cc invoices.c -o invoices -pthread -lhiredis
//   cc -DWITH_TLS invoices.c -o invoices -pthread -lhiredis_ssl -lhiredis -lssl -lcrypto     (hiredis 1.0 or newer)

#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <hiredis/hiredis.h>
#ifdef WITH_TLS
#include <hiredis/hiredis_ssl.h>
#include <openssl/ssl.h>
#endif

enum { TTL_MS = 6000, WAIT_MS = 10000 };

typedef struct {
    redisContext *context; // NULL until the next command connects
    int timeout_ms;
} Connection;

typedef struct {
    char text[512]; // enough for the longest name
} Ticket;

static pthread_mutex_t ticket_mutex = PTHREAD_MUTEX_INITIALIZER;
static Ticket ticket;
static atomic_llong deadline_ms;
static atomic_bool is_stopping;

static _Noreturn void stop(const char *reason) {
    fprintf(stderr, "stopped: %s\n", reason);
    _exit(1); // exit() would clean up libraries that the other thread still uses
}

static long long now_ms(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static void sleep_ms(int ms) {
    nanosleep(&(struct timespec){ms / 1000, ms % 1000 * 1000000L}, NULL);
}

static bool is_held(void) {
    return now_ms() < deadline_ms;
}

static void start_tls(redisContext *context, const char *host, const char *ca) {
#ifdef WITH_TLS
    // Uses OpenSSL directly, because redisCreateSSLContext does not check the certificate's name.
    SSL_CTX *settings = SSL_CTX_new(TLS_client_method());
    if (!settings || !SSL_CTX_load_verify_locations(settings, ca, NULL)) stop("cannot load FG_CA");
    SSL_CTX_set_verify(settings, SSL_VERIFY_PEER, NULL);
    SSL *ssl = SSL_new(settings);
    SSL_CTX_free(settings);
    if (!ssl || !SSL_set1_host(ssl, host)) stop("cannot set up TLS");
    if (redisInitiateSSL(context, ssl) != REDIS_OK) SSL_free(ssl);
#else
    (void)context, (void)host, (void)ca;
    stop("FG_CA is set, but this program was built without -DWITH_TLS");
#endif
}

// Connects and logs in. Returns NULL or the login's reply. A failure to connect is left in context->err.
static redisReply *connect_to_proxy(Connection *db) {
    const char *host = getenv("FG_HOST") ? getenv("FG_HOST") : "127.0.0.1";
    const char *port = getenv("FG_PORT") ? getenv("FG_PORT") : "7379";
    const char *user = getenv("FG_USER"), *secret = getenv("FG_SECRET"), *ca = getenv("FG_CA");
    struct timeval timeout = {db->timeout_ms / 1000, db->timeout_ms % 1000 * 1000};
    redisContext *context = db->context = redisConnectWithTimeout(host, atoi(port), timeout);
    if (!context) stop("out of memory");
    if (!context->err) redisSetTimeout(context, timeout);
    if (!context->err && ca) start_tls(context, host, ca);
    return !context->err && user && secret ? redisCommand(context, "AUTH %s %s", user, secret) : NULL;
}

static bool is_transient(const char *error) {
    const char *verdicts[] = {"UNREACHABLE", "IN_DOUBT", "OVERLOADED", "RECOVERING", "TOO_MANY_CONNECTIONS", NULL};
    for (const char **verdict = verdicts; *verdict; verdict++) {
        if (strncmp(error, *verdict, strlen(*verdict)) == 0) return true;
    }
    return false;
}

// Sends a command once. Returns NULL after a broken connection or a transient error, and otherwise the reply.
static redisReply *attempt(Connection *db, const char *format, ...) {
    redisReply *reply = db->context ? NULL : connect_to_proxy(db);
    if (!db->context->err && (!reply || reply->type != REDIS_REPLY_ERROR)) {
        freeReplyObject(reply);
        va_list arguments;
        va_start(arguments, format);
        reply = redisvCommand(db->context, format, arguments);
        va_end(arguments);
    }
    if (reply && (reply->type != REDIS_REPLY_ERROR || !is_transient(reply->str))) return reply;
    fprintf(stderr, "repeating after: %s\n", reply ? reply->str : db->context->errstr);
    freeReplyObject(reply);
    redisFree(db->context);
    db->context = NULL;
    sleep_ms(200);
    return NULL;
}

// Returns whether to send a command again. Stops if it was refused, or if the lease has ended meanwhile.
static bool must_repeat(const redisReply *reply) {
    if (reply && reply->type == REDIS_REPLY_ERROR) stop(reply->str);
    if (!reply && !is_held()) stop("the lease is lost");
    return !reply;
}

static Ticket get_ticket(void) {
    pthread_mutex_lock(&ticket_mutex);
    Ticket copy = ticket;
    pthread_mutex_unlock(&ticket_mutex);
    return copy;
}

static void set_ticket(const char *text) {
    pthread_mutex_lock(&ticket_mutex);
    snprintf(ticket.text, sizeof ticket.text, "%s", text);
    pthread_mutex_unlock(&ticket_mutex);
}

// Returns whether the lease was renewed. A refusal ends it.
static bool renew(Connection *db) {
    long long sent_ms = now_ms(); // Before the request, because the reply may be delayed.
    redisReply *reply = attempt(db, "FG.RENEW %s", get_ticket().text);
    bool is_renewed = reply && reply->type != REDIS_REPLY_ERROR;
    if (is_renewed) {
        set_ticket(reply->element[1]->str);
        deadline_ms = sent_ms + reply->element[0]->integer * 9 / 10; // With a margin for clock drift.
    } else if (reply) {
        fprintf(stderr, "cannot renew: %s\n", reply->str);
        deadline_ms = 0;
    }
    freeReplyObject(reply);
    return is_renewed;
}

static void *keep(void *unused) {
    Connection db = {NULL, TTL_MS / 3}; // On its own connection, a renewal never waits for a slow command.
    for (long long due_ms = now_ms() + TTL_MS / 3; is_held() && !is_stopping; sleep_ms(50)) {
        if (now_ms() >= due_ms && renew(&db)) due_ms = now_ms() + TTL_MS / 3;
    }
    redisFree(db.context);
    return unused;
}

// Waits for the lock. Returns the grant: ticket, token and next offset.
static redisReply *acquire(Connection *db, const char *name) {
    while (true) {
        redisReply *grant = attempt(db, "FG.ACQUIRE %s %d WAIT %d", name, TTL_MS, WAIT_MS);
        if (grant && grant->type == REDIS_REPLY_ERROR) stop(grant->str);
        if (grant && grant->type == REDIS_REPLY_ARRAY) {
            set_ticket(grant->element[0]->str);
            // The lease began at an unknown time during the wait, so renew it to get a deadline.
            if (renew(db)) return grant;
        }
        freeReplyObject(grant);
    }
}

static void on_signal(int number) {
    (void)number;
    is_stopping = true;
}

int main(int argc, char **argv) {
    const char *name = argc > 1 ? argv[1] : "invoices";
    setvbuf(stdout, NULL, _IOLBF, 0);
    signal(SIGPIPE, SIG_IGN); // A write to a broken connection must fail, not end the process.

    puts("standing by");
    Connection db = {NULL, WAIT_MS + 5000};
    redisReply *grant = acquire(&db, name), *reply;
    pthread_t keeper;
    if (pthread_create(&keeper, NULL, keep, NULL) != 0) stop("cannot start a thread");
    // Removes nothing, and keeps the records from retention.
    while (must_repeat(reply = attempt(&db, "FG.TRIM %s 0", get_ticket().text))) {}
    freeReplyObject(reply);

    // The fence is raised, so no earlier holder can add a record. Rebuild the state from theirs.
    long long offset = 0, invoice = 1000;
    while (offset < grant->element[2]->integer) {
        while (must_repeat(reply = attempt(&db, "FG.READ %s %lld COUNT 1000", name, offset))) {}
        if (reply->elements == 0) stop("the log ends before its next offset");
        for (size_t i = 0; i < reply->elements; i++) {
            redisReply **record = reply->element[i]->element; // offset, token and payload
            offset = record[0]->integer + 1;
            invoice = atoll(record[2]->str);
        }
        freeReplyObject(reply);
    }
    printf("leading with token %s\n", grant->element[1]->str);
    freeReplyObject(grant);

    signal(SIGINT, on_signal);
    signal(SIGTERM, on_signal);
    for (; !is_stopping; offset++, invoice++) {
        if (!is_held()) stop("the lease is lost");
        printf("preparing %lld\n", invoice + 1);
        sleep_ms(500); // The work. If the process is paused here and loses the lock, the append is refused.
        printf("appending %lld\n", invoice + 1);
        // With an offset, a repeat is stored only once.
        while (must_repeat(reply = attempt(&db, "FG.APPEND %s %lld %lld", get_ticket().text, offset, invoice + 1))) {}
        freeReplyObject(reply);
    }
    pthread_join(keeper, NULL);
    while (must_repeat(reply = attempt(&db, "FG.RELEASE %s", get_ticket().text))) {}
    freeReplyObject(reply);
    redisFree(db.context);
    return 0;
}
