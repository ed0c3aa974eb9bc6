/** What released builds have stored, opened by this one. */
package org.calx.acceptance.released;
