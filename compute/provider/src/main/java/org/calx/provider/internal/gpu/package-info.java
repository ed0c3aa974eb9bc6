/** The control of the GPUs on the machine of the agent. */
package org.calx.provider.internal.gpu;
