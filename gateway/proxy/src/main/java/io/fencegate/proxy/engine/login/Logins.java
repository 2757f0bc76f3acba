package io.fencegate.proxy.engine.login;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.login.Login;
import io.fencegate.core.grant.Verdict;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.BackendContext;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.ids.Sha256;
import io.fencegate.proxy.engine.write.LeaseWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The sessions of logged-in principals: one for each principal and secret. The proxy stores no credentials. It admits a
 * connection if the servers have accepted the same secret within the last few seconds, and otherwise asks them first.
 */
public final class Logins implements AutoCloseable {
    /** The limit on first checks that are running or queued. */
    private static final int PENDING_MAX = 32;

    /** In percent of its validity, the age from which a check is repeated in the background. */
    private static final int REFRESH_PERCENT = 40;

    private static final long SWEEP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Map<Key, Account> accounts = new HashMap<>();

    /** The accounts that have a session. */
    private final List<Account> admitted = new ArrayList<>();

    private final BackendContext context;
    private final ClientConfig config;
    private final LoginWorkers workers;
    private final Set<LeaseWriter> allWriters;
    private final SecureRandom random = new SecureRandom();

    /** Makes the digests unpredictable, so that the duration of a lookup says nothing about a secret. */
    private final String salt = Long.toHexString(random.nextLong()) + Long.toHexString(random.nextLong());

    private long sweptNs = System.nanoTime();

    private record Key(String principal, String secretDigest) {}

    /** A principal with one secret. Without a session, its first check is in progress. */
    private static final class Account {
        private final Set<LoginCall> waiting = new LinkedHashSet<>();
        private final Login login;
        private final Key key;
        private PrincipalState state;

        /** By the monotonic clock, because a pause of the proxy must not extend it. */
        private long checkedNs;

        private boolean isValid;
        private boolean isChecking;

        Account(final Login login, final Key key) {
            this.login = login;
            this.key = key;
        }
    }

    /** A connection that waits for a check. */
    private static final class LoginCall extends Call<Void> {
        private final ConnectionScope connection;
        private final Account account;

        LoginCall(final ConnectionScope connection, final Account account, final Result<Void> result) {
            super(connection, result);
            this.connection = connection;
            this.account = account;
        }

        void admit() {
            connection.moveTo(account.state);
            succeed(null);
        }

        /** A check ends by itself, with the more precise failure, unless it has waited for a thread. */
        @Override
        protected void work(final long nowNs) {
            fail(new Failure(Failures.UNREACHABLE, "The servers did not check the login in time. Retry later."));
        }

        @Override
        protected void onEnd() {
            account.waiting.remove(this);
        }
    }

    public Logins(
            final BackendContext context,
            final ClientConfig config,
            final LoginWorkers workers,
            final Set<LeaseWriter> allWriters) {
        this.context = context;
        this.config = config;
        this.workers = workers;
        this.allWriters = allWriters;
    }

    /** Moves a scope to a principal's session. Returns the call, or null if it was refused at once. */
    public Call<Void> login(
            final ConnectionScope scope, final String principal, final String secret, final Result<Void> result) {
        final Account account = accountOf(principal, secret, result);
        if (account == null) {
            return null;
        }
        final LoginCall call = new LoginCall(scope, account, result);
        final long ageNs = System.nanoTime() - account.checkedNs;
        final long validNs = context.limits.loginValidNs();
        if (!account.isValid || ageNs >= validNs * REFRESH_PERCENT / 100) {
            check(account);
        }
        if (account.isValid && ageNs < validNs) {
            call.admit();
        } else {
            account.waiting.add(call);
            call.setWaiting(true);
            call.wakeBy(call.deadlineNs + context.callTimeoutNs);
        }
        return call;
    }

    private Account accountOf(final String principal, final String secret, final Result<Void> result) {
        final Key key = new Key(principal, HexFormat.of().formatHex(Sha256.of(salt + secret)));
        final Account known = accounts.get(key);
        if (known != null) {
            return known;
        }
        final Login login;
        try {
            login = Login.of(principal, secret);
        } catch (final IllegalArgumentException invalid) {
            result.onFailure(wrongCredentials());
            return null;
        }
        if (accounts.size() - sessionCount() >= PENDING_MAX) {
            result.onFailure(Failures.overloaded("Too many logins are being checked: max=" + PENDING_MAX));
            return null;
        }
        final Account account = new Account(login.derivingKeysOn(workers::derive), key);
        accounts.put(key, account);
        return account;
    }

    /** It repeats neither argument, since a client may have swapped them. */
    public static Failure wrongCredentials() {
        return new Failure(
                Verdict.WRONG_CREDENTIALS.name(),
                "The name or secret is wrong, or the sequencer or a gateway has no credentials file.");
    }

    private void check(final Account account) {
        if (account.isChecking) {
            return;
        }
        account.isChecking = true;
        final long startNs = System.nanoTime();
        final ClientConfig withLogin = config.withLogin(account.login).withClientId(random.nextLong());
        final Consumer<LoginWorkers.Outcome> receiver = outcome -> onChecked(account, startNs, outcome);
        if (account.isValid && !account.state.session.isRefused()) {
            workers.probe(withLogin, receiver);
        } else {
            workers.check(withLogin, account.state == null, receiver);
        }
    }

    private void onChecked(final Account account, final long startNs, final LoginWorkers.Outcome outcome) {
        Failure failure = outcome.client() == null ? outcome.failure() : adopt(account, outcome.client());
        account.isChecking = false;
        if (failure == null) {
            account.isValid = true;
            account.state.isLoginEnded = false;
            account.checkedNs = startNs;
            List.copyOf(account.waiting).forEach(LoginCall::admit);
            return;
        }
        if (failure.verdict().equals(Verdict.WRONG_CREDENTIALS.name())) {
            account.isValid = false;
            failure = wrongCredentials();
        }
        if (account.state == null) {
            accounts.remove(account.key);
        }
        for (final LoginCall call : List.copyOf(account.waiting)) {
            call.fail(failure);
        }
    }

    /** Gives an account its session, if need be in place of an unused one. Returns why it could not, or null. */
    private Failure adopt(final Account account, final FencegateClient client) {
        final int sessionsMax = context.limits.sessionsMax();
        if (sessionCount() >= sessionsMax) {
            admitted.stream()
                    .filter(other -> !other.isChecking && !other.state.isInUse())
                    .min(Comparator.comparingLong(other -> other.state.usedNs()))
                    .ifPresent(this::remove);
        }
        if (sessionCount() >= sessionsMax) {
            workers.closeLater(client);
            return Failures.overloaded("Too many principals are logged in: max=" + sessionsMax);
        }
        account.state = new PrincipalState(new Session(context, client, account.login), allWriters);
        admitted.add(account);
        return null;
    }

    /** Leaves out the idle sessions, which give way to a new principal. */
    public int sessionsInUse() {
        int count = 0;
        for (int i = 0; i < admitted.size(); i++) {
            count += admitted.get(i).state.isInUse() ? 1 : 0;
        }
        return count;
    }

    public int sessionCount() {
        return admitted.size();
    }

    /** Polls the sessions, takes the outcomes of checks, and closes unused sessions. Returns the work count. */
    public int poll(final long realNs) {
        if (accounts.isEmpty()) {
            return 0;
        }
        int workCount = workers.poll();
        for (int i = 0; i < admitted.size(); i++) {
            workCount += admitted.get(i).state.poll(realNs);
        }
        if (realNs - sweptNs >= SWEEP_INTERVAL_NS) {
            sweptNs = realNs;
            final long nowNs = context.nowNs();
            for (final Account account : List.copyOf(admitted)) {
                if (account.state.session.isRefused()) {
                    onRefused(account);
                }
                if (!account.isChecking && account.state.isExpired(nowNs)) {
                    remove(account);
                }
            }
        }
        return workCount;
    }

    /** A login that is too slow is refused too, so only a failed check ends the account's connections. */
    private void onRefused(final Account account) {
        if (account.isValid) {
            check(account);
        } else {
            account.state.isLoginEnded = true;
        }
    }

    private void remove(final Account account) {
        accounts.remove(account.key);
        admitted.remove(account);
        account.state.writers.close();
        workers.closeLater(account.state.session.client);
    }

    @Override
    public void close() {
        admitted.forEach(account -> workers.closeLater(account.state.session.client));
        admitted.clear();
        accounts.clear();
    }
}
