package io.fencegate.assembly.config;

import java.util.Objects;

/**
 * The declaration of one setting. Immutable.
 *
 * @param name unique; lowerCamelCase words joined by dots
 * @param defaultText the text of the default value
 * @param reader parses and validates the text
 * @param help what the setting does, and its unit
 * @param <T> the value's type
 */
public record Setting<T>(String name, String defaultText, SettingReader<T> reader, String help) {
    /** Checks that the name and help are not empty, and that the default is valid. */
    public Setting {
        if (name.isEmpty() || help.isEmpty()) {
            throw new IllegalArgumentException("a setting needs a name and a help text: name=" + name);
        }
        reader.read(defaultText);
    }

    // Every command uses settings as map keys, and linking a record's generated methods takes 15 ms.
    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Setting<?> that
                && name.equals(that.name)
                && Objects.equals(defaultText, that.defaultText)
                && reader.equals(that.reader)
                && help.equals(that.help);
    }
}
