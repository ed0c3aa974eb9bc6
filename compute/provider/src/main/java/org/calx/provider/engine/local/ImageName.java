package org.calx.provider.engine.local;

import org.calx.grid.protocol.internal.Saving;

/**
 * An image's reference in full, so that {@code ubuntu} and {@code docker.io/library/ubuntu:latest} are equal.
 *
 * @param version a digest if the reference has one, and otherwise its tag
 */
record ImageName(String registry, String repository, String version) {
    static final String DOCKER_HUB = "docker.io";

    static ImageName parse(String image) {
        String[] pinned = image.split("@", 2);
        String[] parts = pinned[0].split("/", 2);
        boolean hasRegistry = parts.length == 2 && parts[0].matches(".*[.:].*|localhost");
        String registry = hasRegistry && !"index.docker.io".equals(parts[0]) ? parts[0] : DOCKER_HUB;
        String[] tagged = (hasRegistry ? parts[1] : pinned[0]).split(":", 2);
        String repository =
                DOCKER_HUB.equals(registry) && !tagged[0].contains("/") ? "library/" + tagged[0] : tagged[0];
        String tag = tagged.length == 2 ? tagged[1] : "latest";
        return new ImageName(registry, repository, pinned.length == 2 ? pinned[1] : tag);
    }

    boolean hasDigest() {
        return version.matches(Saving.DIGEST);
    }

    ImageName at(String otherVersion) {
        return new ImageName(registry, repository, otherVersion);
    }
}
