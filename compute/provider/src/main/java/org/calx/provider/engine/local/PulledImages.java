package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Saving;
import org.calx.grid.state.Digests;
import org.calx.provider.Disk;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;

/**
 * Which names have been pulled, and for whom. What was pulled without a login serves every tenant. What was pulled with one serves only the
 * same tenant with the same login.
 *
 * @param folder has a file for each name and audience, and one for each running pull
 */
record PulledImages(Containers containers, Path folder) {
    /** The audience of an image that needed no login. */
    static final String EVERYBODY = "";

    /**
     * A name's image in the store.
     *
     * @param digests those of its manifests and their lists, the most likely first
     * @param triedS when a pull of the name last ended
     * @param hasFailed whether that pull failed, so that this is an earlier one's image
     */
    record Entry(String audience, String imageId, List<String> digests, long triedS, boolean hasFailed) {}

    private record Running(ImageName name, String audience, String pullFolder) {}

    /** Stands for a tenant and its login, without revealing the password. */
    static String audience(String tenant, Job job) {
        return job.registryLogin()
                .map(login -> Digests.hex(tenant + "\0" + String.join("\0", login)))
                .orElse(EVERYBODY);
    }

    Optional<Entry> find(ImageName name, String audience) {
        return Stream.of(audience, EVERYBODY)
                .distinct()
                .flatMap(each -> Disk.load(file("names", name, each), Entry.class).stream())
                .filter(entry -> containers.has(entry.imageId()))
                .findFirst();
    }

    /**
     * Records a pull that has succeeded.
     *
     * @param result the last line of {@link Containers#pull}
     */
    Entry add(ImageName name, String audience, String result) {
        String imageId = result.split(" ")[0];
        if (!imageId.matches(ImageCache.ID)) {
            throw new InvalidJobException(Syncing.HOST_FAULT + "a pull ended with " + result);
        }
        List<String> digests = Pattern.compile(Saving.DIGEST)
                .matcher(result)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        Entry entry = new Entry(audience, imageId, digests, Environment.now().getEpochSecond(), false);
        Stream.concat(digests.stream().map(name::at), Stream.of(name))
                .forEach(each -> Disk.save(file("names", each, audience), entry));
        return entry;
    }

    void noteFailure(ImageName name, Entry entry) {
        Disk.save(
                file("names", name, entry.audience()),
                new Entry(
                        entry.audience(),
                        entry.imageId(),
                        entry.digests(),
                        Environment.now().getEpochSecond(),
                        true));
    }

    /** After a registry's refusal, neither the name nor its digests serve that audience. */
    void revoke(ImageName name, String audience) {
        Disk.load(file("names", name, audience), Entry.class).ifPresent(entry -> entry.digests()
                .forEach(digest -> Disk.delete(file("names", name.at(digest), audience))));
        Disk.delete(file("names", name, audience));
    }

    /** Makes others who want an image of this repository wait for a pull. */
    void announce(ImageName name, String audience, ImagePull pull) {
        Disk.save(
                file("running", name.at(""), audience),
                new Running(name, audience, pull.folder().toString()));
    }

    /** The running pull from a name's repository. One that has ended is recorded, even if its job is gone. */
    Optional<ImagePull> running(ImageName name, String audience) {
        return settle(file("running", name.at(""), audience));
    }

    private Optional<ImagePull> settle(Path file) {
        return Disk.load(file, Running.class).flatMap(running -> {
            ImagePull pull = new ImagePull(null, Path.of(running.pullFolder()));
            if (pull.progress().isPresent()) {
                return Optional.of(pull);
            }
            Disk.delete(file);
            pull.result().ifPresent(result -> add(running.name(), running.audience(), result));
            return Optional.empty();
        });
    }

    /** Forgets the names of all other images. */
    void retain(Set<String> imageIds) {
        records("names")
                .filter(file -> Disk.load(file, Entry.class)
                        .filter(entry -> imageIds.contains(entry.imageId()))
                        .isEmpty())
                .forEach(Disk::delete);
        records("running").forEach(this::settle);
    }

    private Stream<Path> records(String kind) {
        return Disk.list(folder.resolve(kind)).stream()
                .filter(file -> file.getFileName().toString().matches("\\p{XDigit}+"));
    }

    private Path file(String kind, ImageName name, String audience) {
        return Disk.folder(Disk.folder(folder, "rwx------").resolve(kind), "rwx------")
                .resolve(Digests.hex(String.join(" ", name.registry(), name.repository(), name.version(), audience)));
    }
}
