package grapevine.tasks.models;

/** A language model's encoding of texts. Clients may have different such models if these encode the data alike. */
public interface TextEncoder extends SourceEncoder {}
