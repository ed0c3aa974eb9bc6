/** Instances' disks and saved working folders: their copies, their rent and their deadlines. */
package org.calx.grid.internal.storage;
