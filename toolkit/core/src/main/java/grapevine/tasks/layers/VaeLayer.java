package grapevine.tasks.layers;

import grapevine.machine.vector.Matrix;

/** A variational autoencoder, from [pixels | noise] to [logits | m | v], with z = m + exp(v / 2) noise in between. */
public record VaeLayer(Layer encoder, Layer decoder, int latent) implements Layer {
    @Override
    public Output forward(Matrix input, Pass pass) {
        int pixels = input.rows() - latent, b = input.columns(), half = latent * b;
        Output code = encoder.forward(input.rowRange(0, pixels), pass);
        float[] moments = code.value().toArray(), z = new float[half];
        float[] deviations = input.rowRange(pixels, latent).toArray();
        for (int k = 0; k < half; k++) {
            deviations[k] *= (float) Math.exp(moments[half + k] / 2);
            z[k] = moments[k] + deviations[k];
        }
        Output logits = decoder.forward(pass.arena().matrix(latent, b).set(z), pass);
        Matrix output = pass.arena().matrix(pixels + 2 * latent, b);
        logits.value().reshape(1).copyTo(output.rowRange(0, pixels).reshape(1));
        output.rowRange(pixels, 2 * latent).set(moments);
        return new Output(output, D -> {
            Matrix back = logits.backward().apply(D.rowRange(0, pixels));
            if (back == null) return null;
            float[] atZ = back.toArray(),
                    atCode = D.rowRange(pixels, 2 * latent).toArray();
            for (int k = 0; k < half; k++) {
                atCode[k] += atZ[k];
                atCode[half + k] += atZ[k] * deviations[k] / 2;
            }
            code.backward().apply(D.rowRange(pixels, 2 * latent).set(atCode));
            return null; // it is the whole network
        });
    }
}
