/** What the agent and the engines share, and others must not use. */
package org.calx.provider.internal;
