package org.calx.provider.engine.local;

import java.nio.file.Path;

/**
 * Where a job writes, and as whom: on its lease's disk, or on a lasting one.
 *
 * @param work its working folder
 * @param shared what it has at {@code /lease}
 * @param layer the storage of its image's writable layer
 * @param uid the host's id of its user; null without root
 * @param ids null without root
 */
record Workspace(Path work, Path shared, Path layer, Integer uid, IdRange ids) {}
