// Runs on made-up tables that 0217b933 only warned of. Run it with that release in toolkit/core.
Path out = Path.of("src/test/resources/stored/0217b933/doubts");
Files.createDirectories(out.resolve("inputs"));
var random = new Random(0);
Csv table(String name, String header, java.util.function.IntFunction<String> row) throws Exception {
    var lines = Stream.concat(Stream.of(header), IntStream.range(0, 60).mapToObj(row)).toList();
    return new Csv(Files.write(out.resolve("inputs/" + name + ".csv"), lines), "label");
}
void save(String name, Experiment experiment) {
    var run = experiment.model("softmax").run(6);
    run.save(out.resolve(name + ".run"));
    if (name.equals("patients")) run.chart("accuracy").save(out.resolve("inputs/patients.svg"));
}
var two = Experiment.complete(2);
var patients = table("patients", "patient_id,x,label", i -> "P" + i / 4 + "," + random.nextInt(900) + "," + i / 4 % 2);
save("patients", two.data(patients));
save("few-patients", two.data(new HeldOut(new Few(patients.holdOutGroups("patient_id"), 31, 0), 0.25, 0)));
save("series", two.data(table("series", "day,x,label", i -> java.time.LocalDate.of(2024, 1, 1).plusDays(i) + "," + random.nextInt(900) + "," + i / 12 % 2)));
save("marks", two.data(table("marks", "split,x,label", i -> (i % 3 == 0 ? "test," : "train,") + random.nextInt(900) + "," + i % 2)));
save("gaps", two.data(table("gaps", "x,zip,label", i -> (i % 20 == 0 ? -999 : random.nextInt(90)) + ",0106" + i % 3 + "," + i % 2)));
save("codes", two.data(table("codes", "site,x,label", i -> (i < 30 ? "east," : "west,") + random.nextInt(900) + "," + (i < 30 ? "" + i % 2 : i % 2 == 0 ? "no" : "yes")).clients("site")));
var unseen = table("unseen", "x,label", i -> random.nextInt(900) + "," + i % 3);
save("unseen", two.data(table("seen", "x,label", i -> random.nextInt(900) + "," + i % 2).test(unseen.file()).dropUnlabelled(true)));
