/** The agent's cache of volumes, and the files that a checkpoint holds back. */
package org.calx.provider.internal.volumes;
