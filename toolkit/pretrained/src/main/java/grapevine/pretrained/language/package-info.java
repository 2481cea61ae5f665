/** Language models of the Llama family, their low-rank adapters, and texts as tokens. */
package grapevine.pretrained.language;
