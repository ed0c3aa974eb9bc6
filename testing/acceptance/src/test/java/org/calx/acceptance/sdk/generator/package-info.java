/** Writes the types and methods of the three SDKs from the declarations of the gateway and of every service. */
package org.calx.acceptance.sdk.generator;
