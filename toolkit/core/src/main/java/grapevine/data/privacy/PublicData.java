package grapevine.data.privacy;

/** A source of published data. It has no row to protect, so the unit of privacy is an example of a client. */
public interface PublicData {}
