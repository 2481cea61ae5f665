/**
 * What an {@code Experiment} holds, and how each choice is honoured or refused. {@code ExperimentSettings} makes choices
 * independent of their order, and {@code ChoiceCheck} refuses those that no run uses.
 */
package grapevine.lab.experiments;
