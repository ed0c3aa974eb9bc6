/** The page of a maker's trader, served by the maker itself: what it shows and what is set there. The thread that quotes never waits for it. */
package org.calx.maker.page;
