package io.fencegate.app.status;

import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.secret.LosingPrincipals;
import io.fencegate.core.login.CredentialBook;
import java.util.List;
import java.util.Optional;

/** Warns of the principals that will lose their reads and writes at the end of an upgrade. Stateless. */
final class LosingAccess {
    private LosingAccess() {}

    /** Returns one line if a server reports any. {@code own} is the text of the command's secret file. */
    static List<String> notes(final List<Server> servers, final Optional<String> own) {
        return servers.stream()
                .filter(server -> server.fields().containsKey(LosingPrincipals.FIELD))
                .limit(1)
                .map(server -> "at feature level 8, principals without a rule can no longer read or write: "
                        + describe(server, own) + "; give each that is in use the right watch to read, or acquire to"
                        + " write, with fencegate sequencer access allow. The level stays at 7 while one of them has a prefix"
                        + " in the file")
                .toList();
    }

    private static String describe(final Server server, final Optional<String> own) {
        final String value = server.fields().get(LosingPrincipals.FIELD);
        final int count = value.split(",").length;
        final String more = count < LosingPrincipals.COUNT_MAX ? "" : " and perhaps more";
        return own.filter(text -> isFileOf(server, text))
                        .map(text -> CredentialBook.parse(ClusterSecret.PRINCIPAL.of(text)))
                        .map(book -> String.join(",", LosingPrincipals.namesIn(value, book)))
                        .orElse("count=" + count)
                + more;
    }

    private static boolean isFileOf(final Server server, final String text) {
        return List.of()
                .equals(ClusterSecret.earlierVersions(text).get(server.fields().get("secret")));
    }
}
