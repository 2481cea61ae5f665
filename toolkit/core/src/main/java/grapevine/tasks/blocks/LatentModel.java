package grapevine.tasks.blocks;

/** A block whose two children are the encoder and the decoder of a variational autoencoder. */
public interface LatentModel {
    /** The number of dimensions of z. */
    int latent();
}
