/** What a job needs to run in a virtual machine: QEMU, a kernel, a network, and GPUs by VFIO. Not a supported API. */
package org.calx.provider.internal.vm;
