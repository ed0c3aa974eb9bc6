/** Jobs that span the servers of a cluster, each of which has an agent of its own. */
package org.calx.provider.internal.cluster;
