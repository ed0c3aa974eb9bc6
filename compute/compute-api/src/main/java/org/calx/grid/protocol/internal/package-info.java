/** The connections of the relay, which carries SSH and jobs' ports between buyers and agents. Not a supported Java API. */
package org.calx.grid.protocol.internal;
