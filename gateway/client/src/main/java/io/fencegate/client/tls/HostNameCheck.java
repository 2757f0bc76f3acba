package io.fencegate.client.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

/** Verifies a host name with an underscore, as Docker Compose and Swarm create. The JDK refuses every such name. */
public final class HostNameCheck {
    private static final Integer DNS_NAME = 2;

    private HostNameCheck() {}

    /** Returns whether a host needs this check in place of the JDK's. */
    public static boolean isNeededFor(final String host) {
        return host.indexOf('_') >= 0;
    }

    /** Throws unless one of the certificate's DNS names is the host's, or has a wildcard for its first label. */
    public static void verify(final String host, final X509Certificate certificate) throws CertificateException {
        final int dot = host.indexOf('.');
        // A wildcard never covers a whole top-level domain.
        final String wildcard = dot < host.lastIndexOf('.') ? "*" + host.substring(dot) : host;
        final Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        final boolean isNamed = names != null
                && names.stream()
                        .filter(name -> DNS_NAME.equals(name.get(0)))
                        .map(name -> name.get(1).toString())
                        .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
        if (!isNamed) {
            throw new CertificateException("the certificate lacks the subject alternative name DNS:" + host);
        }
    }
}
