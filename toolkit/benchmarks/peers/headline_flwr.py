"""The row cifar of ./lab bench Field in Flower's simulator, with a worker for each core; headline.py explains the arguments."""

from __future__ import annotations

import os
from importlib.metadata import version
from pathlib import Path

# Nothing is reported to anybody, and Ray's workers find this folder. Both libraries read these when they are imported.
os.environ.update(FLWR_TELEMETRY_ENABLED="0", FLWR_DISABLE_UPDATE_CHECK="1", RAY_USAGE_STATS_ENABLED="0", FLWR_LOG_LEVEL="ERROR")
os.environ.update(PYTHONPATH=str(Path(__file__).parent), PYTHONDONTWRITEBYTECODE="1")

import torch
from field import ROWS, train
from flwr.app import ArrayRecord, Context, Message, MetricRecord, RecordDict
from flwr.clientapp import ClientApp
from flwr.serverapp import Grid, ServerApp
from flwr.serverapp.strategy import FedAvg
from flwr.simulation import run_simulation
from headline import CORES, Form, counted, main

ROW = ROWS["cifar"]
client, server = ClientApp(), ServerApp()


@client.train()
def local_epoch(message: Message, context: Context) -> Message:
    """A client draws its noise when it needs it, so the data take no memory."""
    torch.set_num_threads(1)
    net = ROW.network().to(memory_format=torch.channels_last)
    net.load_state_dict(message.content["arrays"].to_torch_state_dict())
    train(net, net.parameters(), *ROW.noise(ROW.examples))
    content = {"arrays": ArrayRecord(net.state_dict()), "metrics": MetricRecord({"num-examples": ROW.examples})}
    return Message(RecordDict(content), reply_to=message)


@server.main()
def timed_rounds(grid: Grid, context: Context) -> None:
    strategy = FedAvg(fraction_train=ROW.participants / ROW.clients, fraction_evaluate=0, min_available_nodes=ROW.clients)
    models = [ArrayRecord(ROW.network().state_dict())]

    def advance() -> None:
        result = strategy.start(grid, models.pop(), num_rounds=1)
        if not result.arrays:
            raise RuntimeError("no client has answered")
        models.append(result.arrays)

    main(f"Flower {version('flwr')}", lambda row: [Form(counted(CORES, "worker"), advance, 1)])


if __name__ == "__main__":
    ray = {"num_cpus": CORES, "include_dashboard": False, "_node_ip_address": "127.0.0.1", "log_to_driver": False}
    run_simulation(server, client, ROW.clients, backend_config={"client_resources": {"num_cpus": 1, "num_gpus": 0}, "init_args": ray})
