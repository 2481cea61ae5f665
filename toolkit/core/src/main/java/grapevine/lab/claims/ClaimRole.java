package grapevine.lab.claims;

import grapevine.base.stored.Persistent;
import java.util.Locale;

/** The constants of {@code Judgement.Role}. */
@Persistent("saved judgements")
public enum ClaimRole {
    SYSTEM,
    RIVAL,
    CONTROL,
    FLOOR;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
