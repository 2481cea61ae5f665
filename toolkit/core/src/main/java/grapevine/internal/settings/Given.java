package grapevine.internal.settings;

import grapevine.base.internal.stored.Persistent;
import grapevine.data.ByClient;
import grapevine.data.Dataset;
import grapevine.data.Iid;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.data.internal.coupling.Coupling;
import grapevine.data.internal.coupling.DeclaredCouplings;
import grapevine.data.internal.tables.Metadata;
import grapevine.data.internal.tables.Scaling;
import java.util.ArrayList;
import java.util.List;

/** The user's own data set, which saved runs cannot load again. */
@Persistent(value = "saved runs and job files", name = "grapevine.Given")
public record Given(Dataset load) implements Source {
    @Override
    public String toString() {
        return load.name();
    }

    @Override
    public Partition partition() {
        return load.clients().isEmpty() ? new Iid() : new ByClient();
    }

    static {
        DeclaredCouplings.declare(Given.class, Given::couplings);
    }

    List<Coupling> couplings() {
        Metadata made = load.metadata();
        List<Coupling> all = new ArrayList<>();
        if (made.encoding() != null) all.add(Coupling.TABLE);
        else if (!made.targetScale().equals(Scaling.NONE)) all.add(Coupling.TARGET_SCALE);
        if (made.encoding() != null && made.encoding().windows() != null) all.add(Coupling.WINDOWS);
        if (!made.featureScales().isEmpty())
            all.add(new Coupling(
                    Coupling.Kind.SHARED, "the scaling of the Dataset's features", "load it without scaling"));
        return all;
    }
}
