package org.calx.app;

import java.nio.file.Path;
import org.calx.app.internal.demo.DefaultDemo;

/** Where a command keeps its data when it is not told. */
public final class DataFolder {
    private DataFolder() {}

    /**
     * {@code data/demo} in the checkout that the launcher belongs to, else in the working folder. An installed Calx, whose
     * own folder is not its users', has it among the data of the user who runs it, by the XDG base directory specification.
     */
    public static Path standard() {
        return DefaultDemo.folder();
    }
}
