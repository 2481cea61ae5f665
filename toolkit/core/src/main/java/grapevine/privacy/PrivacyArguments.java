package grapevine.privacy;

import static grapevine.base.Records.require;

/** The checks that {@link DpSgd} and {@link DpFedAvg} share. */
final class PrivacyArguments {

    private PrivacyArguments() {}

    static void mechanism(String type, double clip, double noiseMultiplier, double delta) {
        require(clip > 0 && Double.isFinite(clip), type + "(clip) needs a finite clip > 0, got " + clip);
        require(
                noiseMultiplier >= 0 && Double.isFinite(noiseMultiplier),
                type + "(noiseMultiplier) needs a finite noiseMultiplier >= 0, got " + noiseMultiplier);
        delta(type, delta);
    }

    static void delta(String call, double delta) {
        require(delta > 0 && delta < 1, call + "(delta) needs 0 < delta < 1, such as 1e-5, got " + delta);
    }

    /** @param ratio what the sampling rate is, in words */
    static void samplingRate(String call, double rate, String ratio) {
        require(
                rate > 0 && rate <= 1,
                call + " needs 0 < samplingRate <= 1, got " + rate + "; divide " + ratio
                        + " as doubles, as in 32.0 / 500");
    }
}
