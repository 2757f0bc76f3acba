package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.login.LoginFile;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.client.tls.PemFile;
import io.fencegate.client.tls.TlsIdentity;
import io.fencegate.client.tls.TrustPurpose;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The TLS files of clients and proxies, as tools and people write them. */
class PemFileTest {
    private static final Instant TOMORROW = Instant.now().plus(Duration.ofDays(1));

    @TempDir
    private Path directory;

    private TestCertificate root;
    private TestCertificate leaf;

    @BeforeEach
    void createCertificates() throws Exception {
        root = new TestCertificate();
        leaf = issuedBy(root);
    }

    @Test
    void noLayoutLosesABlock() throws Exception {
        final String text = leaf.certificatePem() + root.certificatePem() + leaf.keyPem();
        for (final String variant : List.of(
                text.replace("-\n-", "--"),
                text.replace("-----BEGIN", "\uFEFF-----BEGIN"),
                text.replace("-----BEGIN", "0 s:CN = ENCRYPTED caf\u00e9\n---\n-----BEGIN"),
                text.replace(" CERTIFICATE", " X509 CERTIFICATE"),
                text.replaceAll("\\R", " "),
                text.replaceAll("\\R", "\r"),
                text.replaceAll("\\R", "\\\\n"),
                text.indent(4),
                text.replaceAll("\\R", "\u00a0"),
                new TestCertificate().certificatePem().replaceAll("(?m)^", "# ") + text)) {
            final PemFile file = read(variant);
            assertEquals(List.of(leaf.certificate(), root.certificate()), presented(file, file), variant);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void eachKeyFormatIsReadAsPemAndAsDer(final String algorithm) throws Exception {
        final TestCertificate own = new TestCertificate(algorithm, TOMORROW);
        final PemFile certificate = read(own.certificate().getEncoded());
        for (final String key : List.of(own.keyPem(), own.traditionalKeyPem())) {
            final byte[] der =
                    Base64.getMimeDecoder().decode(key.split("KEY-----")[1].split("-")[0]);
            assertEquals(List.of(own.certificate()), presented(certificate, read(key)));
            assertEquals(List.of(own.certificate()), presented(certificate, read(der)));
        }
    }

    @Test
    void aChainMayBeUnorderedAndHaveRepeatedOrUnrelatedCertificates() throws Exception {
        final TestCertificate issuer = issuedBy(root);
        final TestCertificate own = issuedBy(issuer);
        final TestCertificate unrelated = new TestCertificate();
        final PemFile file = read(Stream.of(own, own, unrelated, root, issuer)
                .map(TestCertificate::certificatePem)
                .reduce(own.keyPem(), String::concat));
        assertEquals(
                List.of(own.certificate(), issuer.certificate(), root.certificate(), unrelated.certificate()),
                presented(file, file));
    }

    /** The settings are those of {@code openssl x509} with {@code -addtrust serverAuth} and {@code -addreject clientAuth}. */
    @ParameterizedTest
    @ValueSource(strings = {"300c300a06082b06010505070301", "300ca00a06082b06010505070302"})
    void trustSettingsLimitAnAuthority(final String settings) throws Exception {
        final HexFormat hex = HexFormat.of();
        final byte[] block = hex.parseHex(hex.formatHex(root.certificate().getEncoded()) + settings);
        final PemFile file = read(TestCertificate.pem("TRUSTED CERTIFICATE", block));
        assertEquals(List.of(root.certificate()), file.authorities(TrustPurpose.SERVERS));
        assertRefused("trust settings", () -> file.authorities(TrustPurpose.CLIENTS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "x-UTF-16LE-BOM"})
    void utf16IsRefusedEvenInAPartOfTheFile(final String charset) {
        final byte[] bytes = root.certificatePem().getBytes(Charset.forName(charset));
        assertRefused("UTF-16", () -> read(bytes).chain());
        assertRefused(
                "UTF-16",
                () -> read(leaf.certificatePem() + new String(bytes, StandardCharsets.UTF_8))
                        .chain());
    }

    @Test
    void aDamagedBlockIsNeverSkipped() {
        final String whole = root.certificatePem();
        final String other = leaf.certificatePem();
        for (final String part : List.of(other.substring(0, 100), other.substring(100))) {
            assertRefused("block 1 lacks", () -> read(part + whole).chain());
            assertRefused("block 2 lacks", () -> read(whole + part).chain());
        }
        assertRefused("block 2 lacks", () -> read(whole + "-----BEGIN CERT").chain());
        assertRefused(
                "number=2",
                () -> read(whole + other.replaceFirst("\r\n.{8}", "")).chain());
        assertRefused(
                "number=2",
                () -> read(whole + TestCertificate.pem("CERTIFICATE", new byte[0]))
                        .chain());
        assertRefused("is empty", () -> read(""));
    }

    @Test
    void aClientRefusesTheKeyOfAnotherCertificateBeforeItConnects() throws Exception {
        final Path file = TestCertificate.write(directory.resolve("own.pem"), leaf.certificatePem() + root.keyPem());
        assertRefused("does not match the first certificate", () -> checkAsClient(file));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aPipeServesEveryConnection() throws Exception {
        final Path source = Files.writeString(directory.resolve("source"), leaf.certificatePem() + leaf.keyPem());
        final Path pipe = directory.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        final Process writer = new ProcessBuilder("cp", source.toString(), pipe.toString()).start();
        try {
            checkAsClient(pipe);
            Files.delete(pipe);
            assertEquals(List.of(leaf.certificate()), PemFile.read("it", pipe).chain());
            Files.writeString(pipe, root.certificatePem());
            assertEquals(List.of(root.certificate()), PemFile.read("it", pipe).chain());
        } finally {
            writer.destroyForcibly().waitFor();
        }
    }

    @Test
    void aClientsFilesNeedNoPosixPermissions() throws Exception {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("files.zip"), Map.of("create", true))) {
            final Path login = Files.writeString(zip.getPath("login"), "alice:correct-horse-battery\r\n");
            assertThrows(UnsupportedOperationException.class, () -> Files.getPosixFilePermissions(login));
            assertEquals("alice", LoginFile.read(login).principal().name());
            checkAsClient(Files.writeString(zip.getPath("own.pem"), leaf.certificatePem() + leaf.keyPem()));
        }
    }

    private static TestCertificate issuedBy(final TestCertificate issuer) throws Exception {
        return new TestCertificate("EC", TOMORROW, issuer, new GeneralName(GeneralName.dNSName, "gate.example"));
    }

    private static void checkAsClient(final Path file) {
        new ProxyAddresses(List.of(), true, file, file, file).checkFiles();
    }

    private PemFile read(final String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private PemFile read(final byte[] content) throws IOException {
        return PemFile.read("it", Files.write(directory.resolve("file"), content));
    }

    private static List<X509Certificate> presented(final PemFile chain, final PemFile key) {
        final X509KeyManager keys =
                (X509KeyManager) TlsIdentity.of(chain, key, "").getKeyManagers()[0];
        final String algorithm = chain.chain().get(0).getPublicKey().getAlgorithm();
        return List.of(keys.getCertificateChain(keys.getClientAliases(algorithm, null)[0]));
    }

    private static void assertRefused(final String reason, final Executable call) {
        final String message =
                assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
