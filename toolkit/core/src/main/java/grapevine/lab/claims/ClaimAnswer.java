package grapevine.lab.claims;

import java.util.Locale;

/** The constants of {@code Judgement.Answer}. */
public enum ClaimAnswer {
    YES,
    NO,
    NO_DIFFERENCE,
    TOO_NOISY;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
