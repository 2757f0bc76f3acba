package io.fencegate.client.tls;

import java.util.HexFormat;

/** Whom an authority certifies. OpenSSL's {@code TRUSTED CERTIFICATE} blocks can exclude a purpose. */
public enum TrustPurpose {
    /** The key usage 1.3.6.1.5.5.7.3.1. */
    SERVERS("2b06010505070301"),

    /** The key usage 1.3.6.1.5.5.7.3.2. */
    CLIENTS("2b06010505070302");

    /** The key usage 2.5.29.37.0. */
    private static final String ANY = "551d2500";

    private static final int TRUSTED_TAG = Der.SEQUENCE;
    private static final int REJECTED_TAG = 0xA0;

    private final String identifierHex;

    TrustPurpose(final String identifierHex) {
        this.identifierHex = identifierHex;
    }

    /** The settings may have a list of trusted purposes and a list of rejected ones. */
    boolean isAllowedBy(final Der settings) {
        return settings.children().stream()
                .noneMatch(
                        list -> list.tag() == TRUSTED_TAG && !isIn(list) || list.tag() == REJECTED_TAG && isIn(list));
    }

    private boolean isIn(final Der list) {
        return list.children().stream()
                .map(purpose -> HexFormat.of().formatHex(purpose.content()))
                .anyMatch(purpose -> purpose.equals(identifierHex) || purpose.equals(ANY));
    }
}
