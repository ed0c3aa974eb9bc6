/** A client of S3-compatible storage, for jobs' data and the venue's own files. */
package org.calx.support.internal.s3;
