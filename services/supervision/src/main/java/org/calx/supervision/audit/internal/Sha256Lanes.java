package org.calx.supervision.audit.internal;

import static java.lang.Integer.rotateRight;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * The compression function of SHA-256 (FIPS 180-4, section 6.2.2) for many independent messages, each in a lane. Every variable of the
 * standard is an array over the lanes, and every step is a short loop, which the JIT compiler turns into vector instructions. It does not
 * do that for a loop that reads the same element repeatedly, so measure after any change.
 */
final class Sha256Lanes {
    static final int LANES = 256;
    static final int BLOCK_WORDS = 16;
    static final int HASH_WORDS = 8;

    private static final int ROUNDS = 64;
    private static final int[] INITIAL_HASH = rootsOfPrimes(HASH_WORDS, StrictMath::sqrt);
    private static final int[] ROUND_CONSTANTS = rootsOfPrimes(ROUNDS, StrictMath::cbrt);

    /** With its header, such an array fills an odd number of cache lines. So the arrays are aligned alike, and spread over the cache. */
    private static final int ARRAY_LENGTH = LANES + 12;

    /** The next block of each message, by word and lane. Compression overwrites it. */
    final int[][] block = new int[BLOCK_WORDS][ARRAY_LENGTH];

    /** The hash of each message so far, by word and lane. */
    final int[][] hash = new int[HASH_WORDS][ARRAY_LENGTH];

    private final int[][] previousHash = new int[HASH_WORDS][ARRAY_LENGTH];

    /** The first 32 bits of the fraction of each of the first primes' roots. */
    private static int[] rootsOfPrimes(int count, DoubleUnaryOperator root) {
        return IntStream.iterate(2, number -> number + 1)
                .filter(number -> IntStream.range(2, number).allMatch(divisor -> number % divisor != 0))
                .limit(count)
                .map(prime -> (int) (long) Math.scalb(root.applyAsDouble(prime), Integer.SIZE))
                .toArray();
    }

    /** Begins new messages in a range of lanes. */
    void reset(int fromLane, int toLane) {
        for (int word = 0; word < HASH_WORDS; word++) {
            Arrays.fill(hash[word], fromLane, toLane, INITIAL_HASH[word]);
        }
    }

    /** Adds the block to the hash in this many lanes. */
    void compress(int lanes) {
        for (int word = 0; word < HASH_WORDS; word++) {
            System.arraycopy(hash[word], 0, previousHash[word], 0, lanes);
        }
        for (int round = 0; round < ROUNDS; round++) {
            if (round >= BLOCK_WORDS) {
                extendSchedule(word(round), word(round - 2), word(round - 7), word(round - 15), lanes);
            }
            addChoice(round, word(round), ROUND_CONSTANTS[round], lanes);
            addMajority(round, lanes);
        }
        for (int word = 0; word < HASH_WORDS; word++) {
            add(hash[word], previousHash[word], lanes);
        }
    }

    /** The round's word of the message schedule replaces the word from 16 rounds before. */
    private static void extendSchedule(int[] w, int[] w2, int[] w7, int[] w15, int lanes) {
        for (int i = 0; i < lanes; i++) {
            int early = w15[i];
            int late = w2[i];
            int sigma0 = rotateRight(early, 7) ^ rotateRight(early, 18) ^ (early >>> 3);
            int sigma1 = rotateRight(late, 17) ^ rotateRight(late, 19) ^ (late >>> 10);
            w[i] += sigma0 + w7[i] + sigma1;
        }
    }

    /** Turns h into the standard's T1. */
    private void addChoice(int round, int[] w, int constant, int lanes) {
        int[] e = variable('e', round);
        int[] f = variable('f', round);
        int[] g = variable('g', round);
        int[] h = variable('h', round);
        for (int i = 0; i < lanes; i++) {
            int ei = e[i];
            int gi = g[i];
            int sum1 = rotateRight(ei, 6) ^ rotateRight(ei, 11) ^ rotateRight(ei, 25);
            h[i] += sum1 + (gi ^ (ei & (f[i] ^ gi))) + w[i] + constant;
        }
    }

    /** Turns d and h into the next round's e and a. */
    private void addMajority(int round, int lanes) {
        int[] a = variable('a', round);
        int[] b = variable('b', round);
        int[] c = variable('c', round);
        int[] d = variable('d', round);
        int[] h = variable('h', round);
        for (int i = 0; i < lanes; i++) {
            int ai = a[i];
            int bi = b[i];
            int t1 = h[i];
            int sum0 = rotateRight(ai, 2) ^ rotateRight(ai, 13) ^ rotateRight(ai, 22);
            int nextA = t1 + sum0 + (bi ^ ((ai ^ bi) & (bi ^ c[i])));
            d[i] += t1;
            h[i] = nextA;
        }
    }

    private static void add(int[] sums, int[] terms, int lanes) {
        for (int i = 0; i < lanes; i++) {
            sums[i] += terms[i];
        }
    }

    /** The variables move by one place in each round, so that their values need not. */
    private int[] variable(char name, int round) {
        return hash[(name - 'a' - round) & (HASH_WORDS - 1)];
    }

    private int[] word(int round) {
        return block[round & (BLOCK_WORDS - 1)];
    }
}
