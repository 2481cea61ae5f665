package grapevine.internal.report;

import grapevine.internal.stored.Persistent;

/** The metric by which learning rates are chosen. */
@Persistent("pictures")
public record Goal(String metric, boolean highest) {}
