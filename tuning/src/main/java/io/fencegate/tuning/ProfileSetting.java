package io.fencegate.tuning;

/**
 * One setting of a profile, with the reason for its value. Immutable.
 *
 * @param key the configuration key, or an Aeron property if it starts with {@code aeron.}
 * @param value as text, possibly empty
 * @param reason why the profile has this value
 */
public record ProfileSetting(String key, String value, String reason) {}
