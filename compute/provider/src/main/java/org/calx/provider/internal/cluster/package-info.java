/** Plain servers as one cluster: each serves its own engine, and one agent, the head, drives them all. */
package org.calx.provider.internal.cluster;
