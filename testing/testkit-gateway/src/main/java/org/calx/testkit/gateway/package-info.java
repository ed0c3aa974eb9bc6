/** A test venue with a real gateway, for modules that the gateway does not depend on. */
package org.calx.testkit.gateway;
