package org.calx.pricing.numeric;

/**
 * The symmetric square root of a small matrix, by Jacobi's rotations. It uses the four operations and square roots alone, so that every processor
 * gives the same bits.
 */
public final class SymmetricRoot {
    private static final int MOST_SWEEPS = 50;

    /** An element is left as it is where its square is below this share of the product of its two diagonal ones. */
    private static final double NEGLIGIBLE = 1e-28;

    private SymmetricRoot() {}

    /** @param matrix symmetric, not changed; an eigenvalue below 0, as rounding leaves them, counts as 0 @return S with S S = matrix */
    public static double[][] of(double[][] matrix) {
        int size = matrix.length;
        double[][] rest = new double[size][];
        double[][] vectors = new double[size][size];
        for (int i = 0; i < size; i++) {
            rest[i] = matrix[i].clone();
            vectors[i][i] = 1;
        }
        int sweeps = 0;
        while (sweeps < MOST_SWEEPS && sweep(rest, vectors)) {
            sweeps++;
        }
        double[][] root = new double[size][size];
        for (int k = 0; k < size; k++) {
            double scale = Math.sqrt(Math.max(0, rest[k][k]));
            for (int i = 0; i < size; i++) {
                for (int j = 0; j < size; j++) {
                    root[i][j] += scale * (vectors[k][i] * vectors[k][j]);
                }
            }
        }
        return root;
    }

    /** @return whether anything was left beside the diagonal */
    private static boolean sweep(double[][] rest, double[][] vectors) {
        boolean hasTurned = false;
        for (int p = 0; p < rest.length; p++) {
            for (int q = p + 1; q < rest.length; q++) {
                if (rest[p][q] * rest[p][q] > NEGLIGIBLE * Math.abs(rest[p][p] * rest[q][q])) {
                    annul(rest, vectors, p, q);
                    hasTurned = true;
                }
            }
        }
        return hasTurned;
    }

    private static void annul(double[][] rest, double[][] vectors, int p, int q) {
        double ratio = (rest[q][q] - rest[p][p]) / (2 * rest[p][q]);
        double tangent = Math.copySign(1, ratio) / (Math.abs(ratio) + Math.sqrt(ratio * ratio + 1));
        double cosine = 1 / Math.sqrt(tangent * tangent + 1);
        double sine = tangent * cosine;
        turn(rest[p], rest[q], cosine, sine);
        for (double[] row : rest) {
            double before = row[p];
            row[p] = cosine * before - sine * row[q];
            row[q] = sine * before + cosine * row[q];
        }
        rest[p][q] = 0;
        rest[q][p] = 0;
        turn(vectors[p], vectors[q], cosine, sine);
    }

    private static void turn(double[] first, double[] second, double cosine, double sine) {
        for (int i = 0; i < first.length; i++) {
            double before = first[i];
            first[i] = cosine * before - sine * second[i];
            second[i] = sine * before + cosine * second[i];
        }
    }
}
