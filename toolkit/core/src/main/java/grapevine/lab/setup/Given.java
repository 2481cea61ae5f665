package grapevine.lab.setup;

import grapevine.base.stored.Persistent;
import grapevine.data.ByClient;
import grapevine.data.Dataset;
import grapevine.data.Iid;
import grapevine.data.Partition;
import grapevine.data.Source;
import grapevine.data.privacy.RowWise;

/** The user's own data set, which saved runs cannot load again. */
@Persistent(value = "saved runs and job files", name = "grapevine.Given")
public record Given(Dataset load) implements Source, RowWise {
    @Override
    public String toString() {
        return load.name();
    }

    @Override
    public Partition partition() {
        return load.clients().isEmpty() ? new Iid() : new ByClient();
    }
}
