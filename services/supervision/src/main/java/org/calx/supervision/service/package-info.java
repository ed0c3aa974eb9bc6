/** The supervision service: its store, its API methods, and the actions that it has the venue enforce. */
package org.calx.supervision.service;
