begin(release + "/cell");
for (String name : typed.keySet()) {
    noted.put(name, saveRun(name, typed.get(name).run(6)));
    typed.get(name).run(12).chart().save(out.resolve(name + ".svg"));
}
both.saveTo(out.resolve("sweep.json")).run(2).publish(out.resolve("published.csv"));
Files.delete(out.resolve("expected.jsonl"));
end();
