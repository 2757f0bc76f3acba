package io.fencegate.client.tls;

import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The content of a file with certificates or a private key, in PEM or DER format. It is parsed on demand, so comparing
 * it with an earlier one is cheap.
 *
 * <p>Anything unusable throws an {@link IllegalArgumentException}, which never quotes the content. Immutable.
 */
public final class PemFile {
    private static final int LENGTH_MAX = 4 << 20;
    private static final String TRUSTED = "TRUSTED CERTIFICATE";
    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE", TRUSTED);
    private static final Pattern MARKER = Pattern.compile("-----(BEGIN|END) ([A-Z0-9 #.]{1,40})-----");

    /** A pipe can be read only once, and each reconnection needs its content. */
    private static final Map<Path, Pipe> PIPES = new ConcurrentHashMap<>();

    private final String subject;
    private final byte[] content;

    private record Pipe(Object fileKey, byte[] content) {}

    private record Block(String type, String body) {}

    private PemFile(final String subject, final byte[] content) {
        this.subject = subject;
        this.content = content;
        if (content.length == 0) {
            throw unusable("is empty");
        }
    }

    /**
     * Reads a file as it is now, or a pipe as it was at first.
     *
     * @param subject names the file at the start of each error message, where a verb follows it
     */
    public static PemFile read(final String subject, final Path file) {
        try {
            return new PemFile(subject, contentOf(file));
        } catch (final UnusableFileException unusable) {
            throw new IllegalArgumentException(subject + " " + unusable.getMessage(), unusable);
        } catch (final NoSuchFileException missing) {
            throw new IllegalArgumentException(subject + " does not exist", missing);
        } catch (final AccessDeniedException denied) {
            throw new IllegalArgumentException(subject + " cannot be read: permission denied", denied);
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException(subject + " cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    private static byte[] contentOf(final Path file) throws IOException {
        final Pipe known = PIPES.get(file);
        if (known != null && Files.notExists(file)) {
            return known.content();
        }
        final BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        // Windows has no file keys, and its "other" files are ordinary ones, such as those in OneDrive.
        if (!found.isOther() || found.fileKey() == null) {
            PIPES.remove(file);
            return TextFiles.readBytes(file, LENGTH_MAX);
        }
        return known != null && known.fileKey().equals(found.fileKey())
                ? known.content()
                : readPipe(file, found.fileKey());
    }

    /** Two readers would each get a part. */
    private static synchronized byte[] readPipe(final Path file, final Object fileKey) throws IOException {
        final Pipe known = PIPES.get(file);
        if (known != null && known.fileKey().equals(fileKey)) {
            return known.content();
        }
        final byte[] content = TextFiles.readBytes(file, LENGTH_MAX);
        if (content.length > 0) {
            PIPES.put(file, new Pipe(fileKey, content));
        }
        return content;
    }

    /** Returns the bytes, which the caller must not change. */
    public byte[] content() {
        return content;
    }

    /** Returns the authorities that may certify a peer, of which there is at least one. */
    public List<X509Certificate> authorities(final TrustPurpose purpose) {
        final List<X509Certificate> authorities = certificates(purpose::isAllowedBy);
        if (authorities.isEmpty()) {
            throw unusable("has only certificates whose trust settings exclude this use");
        }
        return authorities;
    }

    /** Returns the first certificate, then its issuers in order, then any others. */
    public List<X509Certificate> chain() {
        final List<X509Certificate> rest = certificates(settings -> true);
        final List<X509Certificate> chain = new ArrayList<>();
        int next = 0;
        while (!rest.isEmpty()) {
            final X509Certificate last = rest.remove(next);
            chain.add(last);
            next = IntStream.range(0, rest.size())
                    .filter(i -> rest.get(i).getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst()
                    .orElse(0);
        }
        return chain;
    }

    /** Returns each certificate once, without those whose trust settings fail the test. */
    private List<X509Certificate> certificates(final Predicate<Der> areSettingsAccepted) {
        final List<Block> blocks = blocks("CERTIFICATE").stream()
                .filter(block -> CERTIFICATES.contains(block.type()))
                .toList();
        if (blocks.isEmpty()) {
            throw unusable("has no certificate in PEM format");
        }
        final Set<X509Certificate> certificates = new LinkedHashSet<>();
        for (int i = 0; i < blocks.size(); i++) {
            try {
                final List<Der> parts = Der.parse(decode(blocks.get(i)));
                if (!blocks.get(i).type().equals(TRUSTED) || parts.size() == 1) {
                    for (final Der part : parts) {
                        certificates.add(certificateOf(part));
                    }
                } else if (areSettingsAccepted.test(parts.get(1))) {
                    certificates.add(certificateOf(parts.get(0)));
                }
            } catch (final CertificateException | IllegalArgumentException invalid) {
                throw unusable("has an invalid certificate: number=" + (i + 1) + conversionHint());
            }
        }
        return new ArrayList<>(certificates);
    }

    private static X509Certificate certificateOf(final Der element) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(element.encoded()));
    }

    /** Returns the first private key, in PKCS#8, PKCS#1 or SEC1 format. The advice is for a file that has none. */
    Der privateKey(final String advice) {
        final Block block = blocks("PRIVATE KEY").stream()
                .filter(candidate -> candidate.type().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> unusable("has no private key in PEM format" + advice));
        if (block.type().startsWith("ENCRYPTED") || block.body().contains("Proc-Type:")) {
            throw unusable("is encrypted; decrypt it with: openssl pkey -in ENCRYPTED.pem -out KEY.pem");
        }
        try {
            return Der.parse(decode(block)).get(0);
        } catch (final IllegalArgumentException invalid) {
            throw unusable("has an invalid private key" + conversionHint());
        }
    }

    /** Finds the blocks wherever they are, because joining or pasting files loses line ends. DER counts as one block. */
    private List<Block> blocks(final String typeOfDer) {
        if (isDer()) {
            return List.of(new Block(typeOfDer, Base64.getEncoder().encodeToString(content)));
        }
        final String text = text();
        if (text.indexOf(0) >= 0) {
            throw unusable("is not text in UTF-8; if it is in UTF-16, save it as UTF-8");
        }
        final List<Block> blocks = new ArrayList<>();
        final Matcher marker = MARKER.matcher(text);
        int end = 0;
        while (marker.find()) {
            final String type = marker.group(2);
            final int start = marker.end();
            if (marker.group(1).equals("END")
                    || !marker.find()
                    || !marker.group().equals("-----END " + type + "-----")) {
                throw truncated(blocks.size() + 1);
            }
            blocks.add(new Block(type, text.substring(start, marker.start())));
            end = marker.end();
        }
        if (text.indexOf("-----BEGIN", end) >= 0) {
            throw truncated(blocks.size() + 1);
        }
        return blocks;
    }

    /** Joined files have a byte order mark at the start of each part. */
    private String text() {
        return new String(content, StandardCharsets.UTF_8)
                .replace("\ufeff", "")
                .lines()
                .filter(line -> !line.stripLeading().startsWith("#"))
                .collect(Collectors.joining("\n"));
    }

    private boolean isDer() {
        return content[0] == Der.SEQUENCE && !text().contains("-----BEGIN");
    }

    /** JSON and environment variables have line ends as escapes. */
    private static byte[] decode(final Block block) {
        final byte[] bytes = Base64.getDecoder().decode(block.body().replaceAll("(?U)\\s|\\\\[nr]", ""));
        if (bytes.length == 0) {
            throw new IllegalArgumentException("the block is empty");
        }
        return bytes;
    }

    /** Returns advice for a binary file that could not be parsed, or else an empty string. */
    String conversionHint() {
        return isDer() ? "; if it is PKCS#12, convert it with: openssl pkcs12 -in FILE -nodes -out FILE.pem" : "";
    }

    private IllegalArgumentException truncated(final int block) {
        return unusable("is truncated or damaged: PEM block " + block + " lacks its BEGIN or END line");
    }

    IllegalArgumentException unusable(final String problem) {
        return new IllegalArgumentException(subject + " " + problem);
    }
}
