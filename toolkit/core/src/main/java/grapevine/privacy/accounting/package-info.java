/** Computes epsilon from the noise and the sampling, by Rényi differential privacy. It knows nothing of runs. */
package grapevine.privacy.accounting;
