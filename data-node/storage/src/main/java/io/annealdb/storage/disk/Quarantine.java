package io.annealdb.storage.disk;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Where a folder's damaged files are kept, for whoever wants to look at them: none is deleted. */
public final class Quarantine {
    public static final String FOLDER = "quarantine";

    private Quarantine() {}

    /** Paths of the files of that name which were moved there. */
    public static List<String> held(Directory directory, String folder, String name)
            throws IOException {
        String aside = folder.isEmpty() ? FOLDER : folder + "/" + FOLDER;
        return directory.list(aside).stream()
                .filter(held -> held.matches(Pattern.quote(name) + "(\\.\\d+)?"))
                .map(held -> aside + "/" + held)
                .toList();
    }

    /**
     * Moves a file there, beside others of its name; durable on return.
     *
     * @return where it lies now
     */
    public static String take(Directory directory, String folder, String name) throws IOException {
        String start = folder.isEmpty() ? "" : folder + "/";
        String aside = start + FOLDER;
        directory.makeFolder(aside);
        String to = aside + "/" + name;
        for (int number = 2; directory.exists(to); number++) {
            to = aside + "/" + name + "." + number;
        }
        directory.rename(start + name, to);
        directory.forceFolder(aside);
        directory.forceFolder(folder);
        return to;
    }
}
