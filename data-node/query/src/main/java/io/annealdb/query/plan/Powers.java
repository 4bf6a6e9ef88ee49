package io.annealdb.query.plan;

/** Raises to a power by squaring, as Go does, for InfluxDB's last digit. */
public final class Powers {
    private Powers() {}

    public static double of(double x, double y) {
        double whole = Math.floor(Math.abs(y));
        double part = Math.abs(y) - whole;
        boolean special = x == 0 || !Double.isFinite(x) || !Double.isFinite(y) || whole >= 0x1p32;
        if (special || part != 0 && x < 0) {
            return Math.pow(x, y);
        }
        if (part == 0.5 && whole == 0) {
            return y > 0 ? Math.sqrt(x) : 1 / Math.sqrt(x);
        }
        double power = 1;
        if (part > 0.5) {
            part--;
            whole++;
        }
        if (part != 0) {
            power = Logarithms.exponential(part * Logarithms.natural(x));
        }
        long exponent = 0;
        int step = Logarithms.exponent(x);
        double factor = Math.scalb(x, -step);
        for (long left = (long) whole; left != 0; left >>= 1) {
            if (Math.abs(step) > 1 << 12) {
                exponent += step;
                break;
            }
            if ((left & 1) == 1) {
                power *= factor;
                exponent += step;
            }
            factor *= factor;
            step <<= 1;
            if (factor < 0.5) {
                factor += factor;
                step--;
            }
        }
        int scale = (int) Math.max(-5000, Math.min(5000, exponent));
        return y < 0 ? Math.scalb(1 / power, -scale) : Math.scalb(power, scale);
    }
}
