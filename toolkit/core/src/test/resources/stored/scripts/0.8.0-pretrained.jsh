// What was new in 0.8.0: a run and a model whose server has changed the frozen weights. StoredFrozenWeightsTest has the same record.
record Shrinking() implements ClientAlgorithm {
    public void round(Federation all) {
        all.clients(me -> me.model().train(0.1));
        all.server(server -> {
            String layer = server.frozen().layers().get(0);
            server.frozen().add(layer, server.frozen().get(layer).mul(-0.2));
        });
    }
}
Path inputs = stored.resolve("07a7cf10/inputs");
var lora = new Lora(PretrainedModel.of(inputs.resolve("tied"))).rank(2).alpha(3).context(8).layers(2);
save("frozen", Experiment.federated(2, 2).data(new TextFiles(inputs.resolve("texts"))).model(lora).batch(4).algorithm(new Shrinking()));
var changed = Run.resume(out.resolve("frozen.run")).model(0);
changed.save(out.resolve("frozen.safetensors"));
noted.put("frozen.safetensors", changed.generate("the ", 16));
