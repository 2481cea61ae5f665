package grapevine.lab.migration;

import grapevine.base.stored.Persistent;
import grapevine.data.Source;

/** A class that job files up to 0.8.0 may name. {@link OldSwitches} replaces it by the source in it. */
@Persistent(value = "job files", name = "grapevine.data.UngroupedSplit")
record UngroupedSplit(Source source) {}
