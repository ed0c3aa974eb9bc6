/** Option chains, option tables, futures histories and surface files. */
package org.calx.app.pricing;
