package org.calx.contracts.terms;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;

/** The shipped examples, and new contract folders made from them. */
public final class Templates {
    public static final List<String> EXAMPLES =
            List.of("digital", "call-spread", "barrier", "compute-power", "revenue-share", "sla-cover");

    /** A language, and the command that builds a folder's module. */
    public enum Language {
        ASSEMBLYSCRIPT("npm install && npm run build"),
        RUST("rustup target add wasm32-unknown-unknown && sh build.sh");

        private final String buildCommand;

        Language(String buildCommand) {
            this.buildCommand = buildCommand;
        }

        public String buildCommand() {
            return buildCommand;
        }
    }

    private Templates() {}

    /**
     * Creates a folder with an example's source, terms and compiled module.
     *
     * @return the files' names
     * @throws UserError if the folder has files, or there is no such example in the language
     */
    public static List<String> create(Path folder, String example, Language language) {
        List<String> known = language == Language.RUST ? List.of("call-spread") : EXAMPLES;
        if (!known.contains(example)) {
            throw new UserError(
                    ExitCode.USAGE,
                    "there is no example " + example + " in this language; there is " + String.join(", ", known));
        }
        List<String> resources = language == Language.RUST
                ? List.of(example + "/" + ContractFile.NAME, "rust/payoff.rs", "rust/build.sh", "rust/payoff.wasm")
                : List.of(
                        example + "/" + ContractFile.NAME,
                        example + "/payoff.ts",
                        "assemblyscript/calx.ts",
                        "assemblyscript/package.json",
                        example + "/payoff.wasm");
        try {
            if (!StrictFiles.list(Files.createDirectories(folder)).isEmpty()) {
                throw new UserError(ExitCode.CONFLICT, folder + " is not empty");
            }
            List<String> names = new ArrayList<>();
            for (String resource : resources) {
                names.add(resource.substring(resource.indexOf('/') + 1));
                Files.write(folder.resolve(names.getLast()), resource(resource));
            }
            return names;
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "cannot create the folder " + folder + ": " + e, e);
        }
    }

    static byte[] resource(String name) throws IOException {
        try (InputStream in = Templates.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new NoSuchFileException(name);
            }
            return in.readAllBytes();
        }
    }
}
