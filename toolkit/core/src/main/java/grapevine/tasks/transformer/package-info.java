/** The layers of causal transformers, which pretrained language models share, and the small one that has a name. */
package grapevine.tasks.transformer;
