/** A zero-knowledge proof of liabilities over ristretto255. The construction is standard, but this code is unaudited. */
package org.calx.supervision.solvency;
