package io.fencegate.verification.scenario;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A response as a word and named fields. Tokens and clients are kept apart from the other fields, because scenarios
 * refer to them by names of their own. One thread.
 */
public final class Response {
    /** The word for no answer. */
    public static final String UNANSWERED = "UNANSWERED";

    private final String word;
    private final Map<String, Long> tokens = new LinkedHashMap<>();
    private final Map<String, Long> clients = new LinkedHashMap<>();
    private final Map<String, String> fields = new LinkedHashMap<>();
    private long generation;
    private long position;
    private int runningCrc;

    private Response(final String word) {
        this.word = word;
    }

    /**
     * Begins an answer.
     *
     * @param word the name of a verdict, or another word
     * @return the answer, without facts yet
     */
    public static Response of(final String word) {
        return new Response(word);
    }

    /**
     * Begins an answer.
     *
     * @param verdict of sequencer or gateway
     * @return the answer, without facts yet
     */
    public static Response of(final Enum<?> verdict) {
        return new Response(verdict.name());
    }

    /**
     * Adds a token.
     *
     * @param name of the fact
     * @param token or 0: none
     * @return this
     */
    public Response token(final String name, final long token) {
        tokens.put(name, token);
        return this;
    }

    /**
     * Adds a client.
     *
     * @param name of the fact
     * @param clientId or 0: none
     * @return this
     */
    public Response client(final String name, final long clientId) {
        clients.put(name, clientId);
        return this;
    }

    /**
     * Adds a fact.
     *
     * @param name of the fact
     * @param value of the fact
     * @return this
     */
    public Response field(final String name, final Object value) {
        fields.put(name, String.valueOf(value));
        return this;
    }

    /**
     * Adds where the record stands that this answer is about.
     *
     * @param inGeneration of the record, or 0
     * @param atPosition of the record, or 0
     * @return this
     */
    public Response record(final long inGeneration, final long atPosition) {
        generation = inGeneration;
        position = atPosition;
        return field("generation", inGeneration);
    }

    /**
     * Adds the running CRC of an OPENED.
     *
     * @param crc over the payload CRCs of the token's records
     * @return this
     */
    public Response runningCrc(final int crc) {
        runningCrc = crc;
        return this;
    }

    /** The word. @return a verdict's name, or another one */
    public String word() {
        return word;
    }

    /** A token. @param name of the fact @return 0 if it was not told */
    public long tokenOf(final String name) {
        return tokens.getOrDefault(name, 0L);
    }

    /** A number. @param name of the fact @return 0 if it was not told */
    public long numberOf(final String name) {
        return Long.parseLong(fields.getOrDefault(name, "0"));
    }

    /** Tokens by their facts' names. @return all */
    public Map<String, Long> tokens() {
        return tokens;
    }

    /** Clients by their facts' names. @return all */
    public Map<String, Long> clients() {
        return clients;
    }

    /** Other facts by their names. @return all */
    public Map<String, String> fields() {
        return fields;
    }

    /** Generation of the record. @return 0 if it was not told */
    public long generation() {
        return generation;
    }

    /** Position of the record. @return 0 if it was not told */
    public long position() {
        return position;
    }

    /** Running CRC of an OPENED. @return 0 if it was not told */
    public int runningCrc() {
        return runningCrc;
    }
}
