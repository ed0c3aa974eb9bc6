/** The finance service's registration. Each subject has a package below this one. */
package org.calx.finance;
