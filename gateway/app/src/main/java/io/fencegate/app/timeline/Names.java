package io.fencegate.app.timeline;

import io.fencegate.codecs.text.NameText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers a limited count of distinct names from 1. All later ones share the number 0. */
final class Names {
    static final int OTHERS = 0;

    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<String> names = new ArrayList<>();
    private final int countMax;

    Names(final String others, final int countMax) {
        this.countMax = countMax;
        names.add(others);
    }

    int numberOf(final String name) {
        return numberOf(name, countMax);
    }

    /** Numbers a more important name, for which the limit is twice as high. */
    int reservedNumberOf(final String name) {
        return numberOf(name, 2 * countMax);
    }

    /** The names by number, as they are shown. */
    List<String> all() {
        return names;
    }

    private int numberOf(final String name, final int limit) {
        final Integer known = numbers.get(name);
        if (known != null || names.size() > limit) {
            return known == null ? OTHERS : known;
        }
        numbers.put(name, names.size());
        names.add(NameText.printable(name));
        return names.size() - 1;
    }
}
