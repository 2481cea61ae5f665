"""Prints as JSON what TensorBoard's own reader finds in a folder: the scalars and the factors of each run."""

import json
import sys

from tensorboard.backend.event_processing.plugin_event_multiplexer import EventMultiplexer
from tensorboard.plugins.hparams import metadata
from tensorboard.util.tensor_util import make_ndarray

reader = EventMultiplexer(tensor_size_guidance={"scalars": 0}).AddRunsFromDirectory(sys.argv[1]).Reload()
runs = {}
for run, tags in reader.PluginRunToTagToContent("scalars").items():
    content = reader.SummaryMetadata(run, metadata.SESSION_START_INFO_TAG).plugin_data.content
    factors = metadata.parse_session_start_info_plugin_data(content).hparams
    runs[run] = {
        "factors": {name: getattr(value, value.WhichOneof("kind")) for name, value in factors.items()},
        "scalars": {tag: [[one.step, make_ndarray(one.tensor_proto).item()] for one in reader.Tensors(run, tag)] for tag in tags},
    }
json.dump(runs, sys.stdout)
