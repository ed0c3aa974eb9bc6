/** The pass over a chain's quotes in vectors. Nothing else names these classes but as text, so that the maker runs without their module. */
package org.calx.maker.simd;
