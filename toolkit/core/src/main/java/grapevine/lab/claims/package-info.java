/** Claims: their plan, their trials, and the evidence that these give. Read first: {@code ClaimTrials}. */
package grapevine.lab.claims;
