package org.calx.bridge.internal.swap;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;

/** What a party must remember of a swap. Each file is named by the hashlock and written once, so processes can share the folder. */
record SwapFiles(Path folder, Offer offer) {
    /** The suffix of the terms that the party has agreed to. */
    static final String TERMS = ".json";

    /** The suffix of the secret that the maker has drawn. */
    static final String SECRET = ".secret";

    /** The suffix of a secret that others may know. A reorganisation can remove it from the chain, but cannot make it secret again. */
    static final String REVEALED = ".revealed";

    /** Returns the offers that a party has made or accepted. */
    static List<Offer> offers(Path folder) {
        try {
            List<Path> files = Files.isDirectory(folder) ? StrictFiles.list(folder) : List.of();
            return files.stream()
                    .filter(file -> file.getFileName().toString().matches("0x[0-9a-f]{64}" + Pattern.quote(TERMS)))
                    .map(Offer::read)
                    .toList();
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, folder + " cannot be read", e);
        }
    }

    /** Returns whether the party has agreed to the offer. It agrees once for each hashlock, or it could pay twice for one lock. */
    boolean isAgreed() {
        boolean exists = Files.exists(path(TERMS));
        Checks.require(
                !exists || Offer.read(path(TERMS)).equals(offer),
                "you have agreed to other terms with this hashlock, which are in " + path(TERMS));
        return exists;
    }

    Optional<String> secret(String suffix) {
        try {
            return Files.exists(path(suffix))
                    ? Optional.of(Files.readString(path(suffix)).strip())
                            .filter(secret -> Offer.hash(secret).equals(offer.hashlock()))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, path(suffix) + " cannot be read", e);
        }
    }

    void save(String suffix, String text) {
        createIfAbsent(path(suffix), text);
    }

    static void createIfAbsent(Path file, String text) {
        try {
            DurableFiles.createFolders(file.toAbsolutePath().getParent());
            DurableFiles.createPrivate(file, text);
        } catch (IOException e) {
            Checks.require(
                    e instanceof FileAlreadyExistsException && Files.isRegularFile(file), file + " cannot be written");
        }
    }

    Path path(String suffix) {
        return folder.resolve(offer.hashlock() + suffix);
    }
}
