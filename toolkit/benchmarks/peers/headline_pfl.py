"""The row cifar of ./lab bench Field in pfl-research; headline.py explains the arguments."""

from __future__ import annotations

from collections.abc import Iterator
from importlib.metadata import version
from collections.abc import Callable

import torch
from field import BATCH, RATE, ROWS
from headline import CORES, Form, counted, main
from pfl.aggregate.simulate import SimulatedBackend
from pfl.algorithm import FederatedAveraging, NNAlgorithmParams
from pfl.data.federated_dataset import FederatedDataset
from pfl.data.sampling import get_user_sampler
from pfl.hyperparam import NNEvalHyperParams, NNTrainHyperParams
from pfl.model.pytorch import PyTorchModel
from torch import Tensor, nn


def federated_averaging(net: nn.Module, examples: Tensor, labels: Tensor, participants: int, rate: float) -> Callable[[int], None]:
    """A function that trains the network for so many further rounds. The first axis of the data is the client."""
    net.loss = lambda x, y, eval=False: nn.functional.cross_entropy(net.train(not eval)(x), y.long())
    net.metrics = lambda x, y, eval=True: {}
    clients = list(range(len(examples)))
    data = FederatedDataset.from_slices({i: [examples[i], labels[i]] for i in clients}, get_user_sampler("minimize_reuse", clients))
    model = PyTorchModel(net, torch.optim.SGD, torch.optim.SGD(net.parameters(), 1.0))

    def run(rounds: int) -> None:
        FederatedAveraging().run(
            NNAlgorithmParams(central_num_iterations=rounds, evaluation_frequency=10**6, train_cohort_size=participants, val_cohort_size=0),
            SimulatedBackend(data, None),
            model,
            NNTrainHyperParams(local_num_epochs=1, local_learning_rate=rate, local_batch_size=BATCH),
            NNEvalHyperParams(local_batch_size=None),
            send_metrics_to_platform=False,
        )

    return run


def forms(name: str) -> Iterator[Form]:
    row = ROWS[name]
    torch.set_num_threads(CORES)
    run = federated_averaging(row.network(), *row.noise(row.clients, row.examples), row.participants, RATE)
    yield Form(counted(CORES, "thread"), lambda: run(1), 1)


if __name__ == "__main__":
    main(f"pfl {version('pfl')}", forms)
