/** The URLs of jobs' ports, and served models: replicas behind one URL. */
package org.calx.grid.internal.serve;
