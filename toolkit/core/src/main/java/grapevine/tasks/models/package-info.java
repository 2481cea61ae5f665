/** What tasks offer to runs, trained models and the module of pretrained models. */
package grapevine.tasks.models;
