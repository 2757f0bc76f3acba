package io.fencegate.tuning;

/**
 * The result of one host check. Immutable.
 *
 * @param check the check's short name, such as {@code socket-buffers}
 * @param found the observed values, as {@code name=value} pairs
 * @param why why they matter to Fencegate
 * @param fix the command that fixes the problem; empty if there is none
 */
public record Finding(String check, Health health, String found, String why, String fix) {
    static Finding of(final String check, final Health health, final String found, final String why, final String fix) {
        return new Finding(check, health, found, why, health == Health.OK ? "" : fix);
    }
}
