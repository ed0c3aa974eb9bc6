/** What connects the nodes of a job on plain servers. */
package org.calx.provider.internal.network;
