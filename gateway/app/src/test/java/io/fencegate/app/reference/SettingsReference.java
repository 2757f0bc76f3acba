package io.fencegate.app.reference;

import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Renders every setting with the value that it has under the default profile. */
final class SettingsReference {
    private SettingsReference() {}

    static String render() {
        final Map<String, String> profile = Settings.profile("laptop").values();
        final List<Setting<?>> settings = Settings.own().stream()
                .sorted(Comparator.comparing(Setting::name))
                .toList();
        final StringBuilder table = new StringBuilder(Markdown.header("Setting", "Default", "Description"));
        for (final Setting<?> setting : settings) {
            final String value = profile.getOrDefault(setting.name(), setting.defaultText());
            table.append(
                    Markdown.row(Markdown.code(setting.name()), Markdown.code(value), Markdown.text(setting.help())));
        }
        return table.toString();
    }
}
