/** Builds each part of the service once, and runs its timed work. */
package org.calx.grid.internal.service;
