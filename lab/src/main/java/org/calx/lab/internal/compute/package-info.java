/** The demo's simulated providers and their buyer. They use the public API alone, and never run a customer's code. */
package org.calx.lab.internal.compute;
