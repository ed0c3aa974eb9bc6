package org.calx.grid.state;

/**
 * A folder that outlives jobs.
 *
 * @param archive the id of its contents; null until a job has saved them
 * @param jobId the last job that was given it, which alone may save it; 0 after a buyer's upload
 */
public record Volume(String archive, long bytes, long jobId) {}
