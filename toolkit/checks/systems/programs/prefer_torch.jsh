// Loads the libraries in torch/lib as the choice of a GPU does, but without asking for a driver.
var cudaTorch = Class.forName("grapevine.machine.gpu.CudaTorch");
var create = cudaTorch.getDeclaredConstructor(Path.class, String.class);
var prefer = cudaTorch.getDeclaredMethod("prefer");
create.setAccessible(true);
prefer.setAccessible(true);
Engines.useDevice("cpu");
prefer.invoke(create.newInstance(Path.of("torch/lib").toAbsolutePath(), ""));
System.setProperty("PYTORCH_FLAVOR", "cpu"); // DJL's bindings for CUDA need libraries that this wheel lacks
ai.djl.engine.Engine.getEngine("PyTorch");
