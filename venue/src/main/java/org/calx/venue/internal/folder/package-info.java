/** What a venue's folder holds, on which hosts, and whether it is the live venue or a copy. */
package org.calx.venue.internal.folder;
