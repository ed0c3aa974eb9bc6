package org.calx.grid.job.storage;

import java.util.List;
import org.calx.grid.api.internal.Versioning.DeletedVolumes;
import org.calx.grid.api.internal.Versioning.GetLastSave;
import org.calx.grid.api.internal.Versioning.LastSave;
import org.calx.grid.api.internal.Versioning.OpenVolume;
import org.calx.grid.api.internal.Versioning.OpenedVolume;
import org.calx.grid.api.internal.Versioning.SaveVolume;
import org.calx.grid.api.internal.Versioning.SetVolume;
import org.calx.grid.api.internal.Versioning.VolumeDetails;
import org.calx.grid.state.Cluster;

/** What buyers and agents do with volumes' versions. Needs a transaction. */
public interface VolumeDesk {
    /** Returns a volume's versions and settings. */
    VolumeDetails details(int accountId, String name);

    /** Returns a version, with a ticket that ends with an API key or session. */
    OpenedVolume open(int accountId, String keyId, OpenVolume request);

    /** Applies an upload to the latest version, or discards it. A repeat changes nothing. */
    VolumeDetails save(int accountId, String keyId, SaveVolume request);

    /** Changes a volume's settings. */
    VolumeDetails set(int accountId, SetVolume request);

    /** Returns what a job's next save may build on. */
    LastSave lastSave(Cluster cluster, GetLastSave request);

    /** Returns those of some cache ids that no volume has. */
    DeletedVolumes deleted(List<String> cacheIds);
}
