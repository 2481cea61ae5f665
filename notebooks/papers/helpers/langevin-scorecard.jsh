// The rows of the scorecard of async-gossip-langevin.ipynb, from the results of its cells.
var card = paper.card();

String section = "#A-Gaussian-posterior";
card.item(section, "a Gaussian posterior", "a Gaussian posterior in two dimensions");
for (int T : Arrays.copyOfRange(localSteps, 1, localSteps.length)) {
    var change = same.difference(label(T), label(localSteps[0]), "posteriorKl");
    card.claim(section, against(new int[] {localSteps[0], T}) + ": lower KL, same step size",
            T == 5 ? "yes" : "our question", change.format(2) + " nats", change.below(0));
}

section = "#Rates-of-convergence";
card.item(section, "a Gaussian posterior", "a Gaussian posterior, " + toy.replicas() + " copies");
void falls(String what, Results results, String metric) {
    for (double delta : deltas) {
        var fitted = exponent(results, delta, metric);
        card.claim(section, what + " falls like k^(-δ), δ = " + delta, "exponent -" + delta,
                "exponent " + fitted.format(2), fitted.below(-0.9 * delta));
    }
}
falls("T = 25: the distance from the posterior", rates, "posteriorKl");
falls("T = 25: the consensus error", rates, "V");
falls("T = 1: the consensus error", shortRates, "V");

section = "#Gamma-rays";
card.item(section, "Gamma Telescope; model not known", named(telescope) + ", " + gammaModel);
double[] reached = after(sameStep.get(most(gammaSteps)), messages);
var accuracy = ConfidenceInterval.of(reached);
card.claim(section, "the paper's accuracy to within a point, " + most(gammaSteps), "78 %",
        level(reached), telescope instanceof Showers ? Verdict.NOT_TESTED
                : Verdict.all(accuracy.above(0.77), accuracy.below(0.79)));
ahead(section, sameStep, most(gammaSteps), label(gammaSteps[0]), early, false);
ahead(section, sameStep, label(gammaSteps[0]), "synchronous", early, false);

section = "#Twelve-activities";
card.item(section, "MHEALTH; model and split not known",
        named(people) + ", " + activityModel + ", " + activityExchanges + " exchanges");
recognises(section, "activities are recognised with over 90 % accuracy", "over 90 %",
        oneStepSize.values(most(activitySteps), "accuracy"));
if (!named(people).equals("MHEALTH"))
    card.notTested(section, "accuracy on the original rows", "over 90 %", "not run");
gain(section, "more local steps lead after a tenth of the exchanges", "yes",
        leadAfterTenth(oneStepSize, activitySteps, activityExchanges));

section = "#A-faster-start";
card.item(section, "MHEALTH; model and split not known", named(people) + ", " + activityModel);
ahead(section, start, most(activitySteps), "synchronous", early, false);
ahead(section, start, most(activitySteps), label(activitySteps[0]), early, false);
ahead(section, start, label(activitySteps[0]), "synchronous", early, false);

section = "#Few-data";
card.item(section, "not known", examples + " examples (" + named(telescope) + "), " + fewModel);
gain(section, "with few data, more local steps end more accurate", "yes",
        fewSame.difference(most(fewSteps), label(fewSteps[0]), "networkAccuracy"));
