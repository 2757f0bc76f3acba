package io.fencegate.proxy.tls;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Finds out why clients that accept one certificate chain would reject the next. It cannot know whom they trust. */
final class ChainCheck {
    private static final Set<String> SERVER_USAGES = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");
    private static final Set<Integer> DNS_AND_IP_NAMES = Set.of(2, 7);
    private static final int RSA_BITS_MIN = 2048;

    private ChainCheck() {}

    /** Returns the reason, or nothing. Any chain may replace one that has expired. */
    static Optional<String> regression(
            final List<X509Certificate> current, final List<X509Certificate> next, final Instant now) {
        if (current.get(0).getNotAfter().toInstant().isBefore(now)) {
            return Optional.empty();
        }
        try {
            // Clients evidently put up with a flaw that the current chain has.
            final List<String> flaws = flaws(next, now);
            flaws.removeAll(flaws(current, now));
            if (!flaws.isEmpty()) {
                return Optional.of(flaws.get(0));
            }
            if (isIntermediateLost(current, next)) {
                return Optional.of("lacks the intermediate certificate of "
                        + last(next).getIssuerX500Principal().getName());
            }
            final Set<String> names = names(next.get(0));
            return names(current.get(0)).stream()
                    .filter(name -> !covers(names, name))
                    .findFirst()
                    .map(name -> "lacks the host name " + name);
        } catch (final CertificateParsingException invalid) {
            return Optional.of("has an invalid extension");
        }
    }

    /** Returns whether a certificate is for a host name or an IP address, which may be in brackets. */
    static boolean isFor(final X509Certificate certificate, final String host) {
        final InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        try {
            return covers(
                    names(certificate), address == null ? host.toLowerCase(Locale.ROOT) : address.getHostAddress());
        } catch (final CertificateParsingException invalid) {
            return false;
        }
    }

    private static boolean covers(final Set<String> names, final String name) {
        return names.contains(name) || names.contains(name.replaceFirst("^[^.]+", "*"));
    }

    private static List<String> flaws(final List<X509Certificate> chain, final Instant now)
            throws CertificateParsingException {
        final List<String> flaws = new ArrayList<>();
        for (final X509Certificate certificate : chain) {
            final Instant from = certificate.getNotBefore().toInstant();
            final Instant until = certificate.getNotAfter().toInstant();
            if (now.isBefore(from) || now.isAfter(until)) {
                flaws.add("has a certificate that is valid only from " + from + " to " + until);
            }
        }
        for (int i = 1; i < chain.size(); i++) {
            if (!isSignedBy(chain.get(i - 1), chain.get(i))) {
                flaws.add("has a certificate that the next one in the file has not signed");
            }
        }
        final X509Certificate leaf = chain.get(0);
        final List<String> usages = leaf.getExtendedKeyUsage();
        if (usages != null && usages.stream().noneMatch(SERVER_USAGES::contains)) {
            flaws.add("is not for TLS servers");
        }
        if (leaf.getPublicKey() instanceof RSAPublicKey key && key.getModulus().bitLength() < RSA_BITS_MIN) {
            flaws.add("has an RSA key of fewer than " + RSA_BITS_MIN + " bits");
        }
        if (leaf.getSigAlgName().matches("(?i)(MD5|SHA1)with.*")) {
            flaws.add("is signed with " + leaf.getSigAlgName());
        }
        return flaws;
    }

    /** The file may be half written, or be a leaf's file in place of the whole chain's. */
    private static boolean isIntermediateLost(final List<X509Certificate> current, final List<X509Certificate> next) {
        final List<X509Certificate> intermediates = current.stream()
                .skip(1)
                .filter(certificate -> !isSignedBy(certificate, certificate))
                .toList();
        final X509Certificate top = last(next);
        if (intermediates.isEmpty()
                || isSignedBy(top, top)
                || top.getIssuerX500Principal().equals(last(current).getIssuerX500Principal())) {
            return false;
        }
        return next.size() == 1 || intermediates.stream().anyMatch(intermediate -> isSignedBy(top, intermediate));
    }

    private static boolean isSignedBy(final X509Certificate certificate, final X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (final GeneralSecurityException other) {
            return false;
        }
    }

    private static Set<String> names(final X509Certificate certificate) throws CertificateParsingException {
        final Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
        final Set<String> names = new HashSet<>();
        for (final List<?> name : alternatives == null ? List.<List<?>>of() : alternatives) {
            if (DNS_AND_IP_NAMES.contains(name.get(0))) {
                names.add(name.get(1).toString().toLowerCase(Locale.ROOT));
            }
        }
        return names;
    }

    private static X509Certificate last(final List<X509Certificate> chain) {
        return chain.getLast();
    }
}
