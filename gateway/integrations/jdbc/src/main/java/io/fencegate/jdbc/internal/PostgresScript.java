package io.fencegate.jdbc.internal;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the commands that end a transaction in PostgreSQL's SQL. A procedure cannot end its caller's transaction. */
final class PostgresScript {
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "(?<comment>--[^\\r\\n]*|/\\*)",
                    "[eE]'(?:[^'\\\\]++|\\\\.|'')*+'",
                    "'[^']*'",
                    "\"[^\"]*\"",
                    "(?<tag>\\$\\w*\\$).*?\\k<tag>",
                    "(?<word>[\\w$]+|;)",
                    "\\S"),
            Pattern.DOTALL | Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");
    private static final Pattern FUNCTION_BODY = Pattern.compile(" BEGIN ATOMIC (END|.*?; END) ");
    private static final Pattern TRANSACTION_END =
            Pattern.compile("; (COMMIT|END|ABORT|PREPARE TRANSACTION|ROLLBACK(?!( WORK| TRANSACTION)? TO )) ");

    private PostgresScript() {}

    /** Returns the first such command among one or more statements, or null. */
    static String firstTransactionEnd(final String sql) {
        final Matcher end =
                TRANSACTION_END.matcher(FUNCTION_BODY.matcher(outline(sql)).replaceAll(" "));
        return end.find() ? end.group(1) : null;
    }

    /** Returns the words and semicolons in upper case, and a question mark for each other token, with single spaces. */
    private static String outline(final String sql) {
        final StringBuilder outline = new StringBuilder("; ");
        final Matcher token = TOKEN.matcher(sql);
        int position = 0;
        while (token.find(position)) {
            final String comment = token.group("comment");
            if (comment == null) {
                outline.append(token.start("word") < 0 ? "?" : token.group()).append(' ');
            }
            position = "/*".equals(comment) ? endOfComment(sql, token.end()) : token.end();
        }
        return outline.toString().toUpperCase(Locale.ROOT);
    }

    /** Comments nest. */
    private static int endOfComment(final String sql, final int start) {
        final Matcher mark = COMMENT_MARK.matcher(sql).region(start, sql.length());
        int depth = 1;
        while (depth > 0 && mark.find()) {
            depth += "/*".equals(mark.group()) ? 1 : -1;
        }
        return depth == 0 ? mark.end() : sql.length();
    }
}
