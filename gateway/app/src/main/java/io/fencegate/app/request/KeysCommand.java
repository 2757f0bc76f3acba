package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.UnsafeKeyException;
import io.fencegate.client.session.keys.KeyChange;
import io.fencegate.client.session.keys.LiveKeys;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.SealKey.Action;
import io.fencegate.core.grant.Sealer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate sequencer keys}: lists, adds or retires the live seal keys. */
@Command(
        name = "keys",
        description = {
            "List, add or retire the live seal keys.",
            "Keys are listed newest first. add activates a key that is in every node's key file;"
                    + " retire deactivates a key. A change is authenticated with the newest live key,"
                    + " which must be in this host's key file."
        },
        footer = {
            "",
            "Example of a key rotation (copy the file to every node after the first step):",
            "  $ fencegate keygen --append seal.key",
            "  $ fencegate sequencer keys add 3b8f0c3a5d1e9f27",
            "  $ fencegate sequencer keys retire 9f1d2c4b5a697887",
            "",
            "Exit codes: 0 success; 1 refused; 2 invalid usage, or the key is not in the key file;"
                    + " 3 sequencer unreachable."
        })
public final class KeysCommand extends ClientCommand {
    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            arity = "0..1",
            description = "add or retire. Omit to list the keys.")
    private Action action;

    @Parameters(
            index = "1",
            paramLabel = "FINGERPRINT",
            arity = "0..1",
            description = "Key fingerprint, as printed by keygen.")
    private String key;

    @Option(
            names = "--force",
            description = "Add the key even if a node's key file cannot be checked. A node that lacks the key exits.")
    private boolean isForced;

    private long fingerprint;
    private Configuration configuration;

    public KeysCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        if (action == null) {
            return;
        }
        if (key == null) {
            throw new CommandException(ExitCode.USAGE, "missing key fingerprint; see: fencegate sequencer keys --help");
        }
        fingerprint = Formats.parseFingerprint(key);
    }

    @Override
    protected int run(final Configuration settings, final Path directory) {
        configuration = settings;
        return super.run(settings, directory);
    }

    @Override
    protected int execute(final FencegateClient client) {
        try {
            final LiveKeys live = client.keys().live();
            printKeys(action == null ? live : client.keys().change(change(live), isForced));
            return ExitCode.DONE.code();
        } catch (final UnsafeKeyException unsafe) {
            throw refusal(unsafe);
        } catch (final LeaseRefusedException refused) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    explain(refused.verdict()) + ": fingerprint=" + Formats.fingerprint(fingerprint),
                    Json.object()
                            .put("verdict", refused.verdict().name())
                            .put("fingerprint", Formats.fingerprint(fingerprint)));
        }
    }

    private KeyChange change(final LiveKeys live) {
        if (live.fingerprints().isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the sequencer has no seal key; set seal.key.file to the same key file on every node"
                            + " and restart them: the newest key in the leader's file becomes live");
        }
        final List<SealKey> own = keyFile().all();
        final SealKey newest = find(own, live.fingerprints().get(0));
        if (action == Action.ADD) {
            find(own, fingerprint);
        }
        final Optional<Long> sealing = action == Action.ADD
                ? Optional.of(fingerprint)
                : live.fingerprints().stream()
                        .filter(other -> other != fingerprint)
                        .findFirst();
        sealing.ifPresent(this::requireAccepted);
        final long mac = Sealer.of(newest).change(action, fingerprint, live.revision());
        return new KeyChange(action, fingerprint, live.revision(), mac);
    }

    /** Gateways refuse every grant that is sealed with a key that their file marks as retired. */
    private void requireAccepted(final long sealing) {
        final boolean isRetired = keyFile().all().stream().anyMatch(own -> own.fingerprint() == sealing)
                && keyFile().live().stream().noneMatch(own -> own.fingerprint() == sealing);
        if (isRetired) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "KEY_RETIRED: the sequencer would seal grants with a key that the key file marks as retired:"
                            + " fingerprint=" + Formats.fingerprint(sealing)
                            + "; to switch to another key, add a new one with: fencegate keygen --append",
                    Json.object().put("verdict", "KEY_RETIRED").put("fingerprint", Formats.fingerprint(sealing)));
        }
    }

    private CommandException refusal(final UnsafeKeyException unsafe) {
        final String verdict = unsafe.isMissing() ? "KEY_MISSING" : "KEY_UNCHECKED";
        final String advice = unsafe.isMissing()
                ? "copy the file there, and retry"
                : "a node that lacks the key would exit, so pass --force only if you have copied it to every node";
        return new CommandException(
                ExitCode.REFUSED,
                verdict + ": " + unsafe.details() + "; " + advice,
                Json.object().put("verdict", verdict).put("fingerprint", Formats.fingerprint(fingerprint)));
    }

    private static SealKey find(final List<SealKey> keys, final long wanted) {
        return keys.stream()
                .filter(candidate -> candidate.fingerprint() == wanted)
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        ExitCode.USAGE,
                        "the local key file does not have that key: fingerprint=" + Formats.fingerprint(wanted)
                                + "; copy the file (seal.key.file) from a sequencer node"));
    }

    private void printKeys(final LiveKeys live) {
        final List<String> fingerprints =
                live.fingerprints().stream().map(Formats::fingerprint).toList();
        print(
                Json.object()
                        .put("revision", live.revision())
                        .set("keys", Json.strings(fingerprints))
                        .put("retirementPosition", live.retirementPosition()),
                "revision=" + live.revision() + " keys="
                        + (fingerprints.isEmpty() ? "none" : String.join(",", fingerprints)) + " retirementPosition="
                        + live.retirementPosition());
    }

    private static String explain(final LeaseVerdict verdict) {
        final String meaning = switch (verdict) {
            case BAD_KEY_SEAL -> "the change was not authenticated with the newest live key";
            case KEYS_CHANGED -> "the keys changed concurrently; list them and retry";
            case KEY_LIVE -> "this key is already live";
            case KEY_NOT_LIVE -> "this key is not live";
            case TOO_MANY_KEYS -> "two keys are live; retire one of them first";
            case LAST_KEY -> "this is the only live key; add another one first";
            default -> "the sequencer refused the request";
        };
        return verdict + ": " + meaning;
    }
}
