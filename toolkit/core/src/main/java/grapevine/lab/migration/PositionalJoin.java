package grapevine.lab.migration;

import grapevine.base.Change;
import grapevine.data.Iid;
import grapevine.graph.Topology;
import grapevine.lab.setup.ClientNames;
import grapevine.lab.setup.FromData;
import grapevine.lab.setup.Setup;
import java.util.List;

/** Up to 0.6.0, matrices and traces were joined with the graph alone, and the data's sites with all these by position. */
final class PositionalJoin {
    private PositionalJoin() {}

    /** Whether no names in the settings contradict each other. */
    static boolean isJoinedByName(Setup setup) {
        try {
            setup.matched();
            return true;
        } catch (IllegalArgumentException contradiction) {
            return false;
        }
    }

    /** The settings without names, with their rows in the order of that join. */
    static Setup of(Setup setup) {
        Setup withoutSites = setup.learning() instanceof FromData
                ? setup.with(FromData::partition).to(new Iid())
                : setup;
        Setup matched = (isJoinedByName(withoutSites) ? withoutSites : withoutNames(withoutSites)).matched();
        return Change.of(withoutNames(matched), Setup::learning).to(setup.learning());
    }

    /** Whether joining by name gives some client another row. */
    static boolean differs(Setup setup) {
        return ClientNames.matter(setup) && !withoutNames(setup.matched()).equals(of(setup));
    }

    private static Setup withoutNames(Setup setup) {
        return Change.of(setup, Setup::topology)
                .to(Change.of(setup.topology(), Topology::names).to(List.of()));
    }
}
