/** What a venue's commands share with its nodes. Not a supported API. */
package org.calx.cluster.internal;
