"""Writes the fixtures in resources/formats with NumPy, networkx, igraph, scikit-learn and Pillow. All data are made up.

pip install igraph numpy networkx pandas pillow scikit-learn && python file_formats.py
"""

# mypy: disable-error-code="import-not-found, import-untyped"
import json
import warnings
from pathlib import Path
from typing import Any

import igraph
import networkx as nx
import numpy as np
import scipy.io
from PIL import Image, ImageOps
from sklearn import datasets, metrics

ROOT = Path(__file__).parent.parent / "resources" / "formats"


def graphs(folder: Path) -> None:
    """A grid of 3 x 4 clients in many forms, and a directed ring of 5."""
    pairs = nx.grid_2d_graph(3, 4)
    grid = nx.convert_node_labels_to_integers(pairs)
    nx.write_edgelist(pairs, folder / "grid-tuples.edges")
    nx.write_edgelist(grid, folder / "grid.edges")
    np.savetxt(folder / "grid-numpy.txt", np.array(grid.edges) + 1)
    nx.write_adjlist(grid, folder / "adjacency.txt")
    lines = (folder / "adjacency.txt").read_text().splitlines(keepends=True)
    (folder / "adjacency.txt").write_text("".join(lines[3:]))  # without the command line and the time
    nx.set_edge_attributes(grid, 0.5, "weight")
    nx.write_weighted_edgelist(grid, folder / "grid-weighted.edges")
    nx.to_pandas_edgelist(grid).to_csv(folder / "grid-pandas.csv")
    named = nx.relabel_nodes(grid, lambda i: f"Zürich {i}")
    nx.write_edgelist(named, folder / "grid-named.edges", delimiter=",")
    nx.write_graphml(named, folder / "grid.graphml")
    plain = nx.relabel_nodes(nx.convert_node_labels_to_integers(pairs), lambda i: f"Zürich {i}")
    nx.write_gml(plain, folder / "grid.gml")
    nx.to_pandas_adjacency(plain, dtype=int).to_csv(folder / "grid-matrix.csv")
    scipy.io.mmwrite(folder / "grid.mtx", nx.to_scipy_sparse_array(plain), symmetry="symmetric")
    other = igraph.Graph(list(grid.edges), vertex_attrs={"name": list(plain)})
    other.write_gml(str(folder / "grid-igraph.gml"), creator="")
    np.savetxt(folder / "ring-weights.txt", (nx.to_numpy_array(nx.cycle_graph(4)) + 2 * np.eye(4)) / 4)
    ring = nx.cycle_graph(5, nx.DiGraph)
    nx.write_graphml(ring, folder / "directed.graphml")
    nx.write_edgelist(ring, folder / "directed.edges")


def score_case(seed: int) -> dict[str, Any]:
    """Few examples with probabilities in eighths, so that ties and absent classes are frequent."""
    random = np.random.default_rng(seed)
    k, n = 2 + seed % 4, [2, 5, 20][seed % 3]
    y, p = random.integers(k, size=n), random.multinomial(8, random.dirichlet([2] * k), size=n) / 8
    said, labels = p.argmax(1), list(range(k))
    case = {"labels": y.tolist(), "probabilities": p.tolist()}
    case["accuracies"] = [metrics.accuracy_score(y, said), metrics.balanced_accuracy_score(y, said)]
    case["confusion"] = metrics.confusion_matrix(y, said, labels=labels).tolist()
    each = metrics.precision_recall_fscore_support(y, said, labels=labels)[:3]
    case["classes"] = [[*(score[c] for score in each), metrics.roc_auc_score(y == c, p[:, c])] for c in labels]
    for average in ["macro", "weighted"]:
        auc = metrics.roc_auc_score(y, p if k > 2 else p[:, 1], multi_class="ovr", average=average, labels=labels)
        case[average] = [*metrics.precision_recall_fscore_support(y, said, average=average)[:3], auc]
    return case


def scores(folder: Path) -> None:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # of the undefined scores that are wanted here
        (folder / "scikit-learn.jsonl").write_text("".join(json.dumps(score_case(s)) + "\n" for s in range(48)))


def arrays(folder: Path) -> None:
    x, y = np.arange(24).reshape(2, 3, 4), np.array([1, 0])
    kinds = ["i1", "<i2", ">i4", "<i8", "<f2", ">f4", "<f8"]
    types: dict[str, Any] = {f"signed{k}": (x - 12).astype(kind) for k, kind in enumerate(kinds)}
    types |= {f"unsigned{size}": (x + 200).astype(f"u{size}") for size in [1, 2, 4, 8]}
    types |= {"fortran": np.asfortranarray(x - 12), "truth": y > 0, "words": np.array(["grün", "🍇"])}
    types |= {"bytes": np.array([b"a", b"bc"]), "objects": np.array(["a", 1], dtype=object), "complex": x * 1j}
    np.savez_compressed(folder / "types.npz", **types)
    gray, color = x.astype("u1"), np.arange(60, dtype="u1").reshape(2, 2, 5, 3)
    np.savez(folder / "keras.npz", x_train=gray, y_train=y, x_test=gray[1:], y_test=y[1:])
    parts: dict[str, Any] = {f"{part}_images": color for part in ["train", "val", "test"]}
    parts |= {f"{part}_labels": y[:, None] for part in ["train", "val", "test"]}
    np.savez_compressed(folder / "medmnist.npz", **parts)
    row = np.arange(30)
    table = np.stack([row, row % 3], axis=1)
    np.savez_compressed(folder / "unnamed.npz", table, np.eye(3)[row % 3])
    np.savez_compressed(folder / "prices.npz", X=table, y=1.25 * row, kind=np.array(["c", "a", "b"])[row % 3])
    datasets.dump_svmlight_file(table, row % 3, str(folder / "zero.svm"), comment="made up", query_id=row // 10)
    datasets.dump_svmlight_file(table, row % 3, str(folder / "one.svm"), zero_based=False)
    datasets.dump_svmlight_file(table, 1.25 * row, str(folder / "prices.svm"))


def images(folder: Path) -> None:
    """Each colour model and orientation, and what Pillow makes of it at 2 x 4 pixels."""
    y, x = np.mgrid[:8, :16]
    clear = Image.fromarray(np.stack([16 * x, 30 * y, 250 - 2 * x * y, 255 - 9 * x], axis=2).astype("u1"))
    color = clear.convert("RGB")
    for mode in ["RGBA", "LA", "L", "P", "1"]:
        clear.convert(mode).save(folder / f"mode-{mode}.png")
    Image.fromarray((4000 * x).astype("u2")).save(folder / "deep.png")
    for ending in ["bmp", "gif", "tif"]:
        color.save(folder / f"color.{ending}")
    for mode in ["L", "CMYK"]:
        color.convert(mode).save(folder / f"mode-{mode}.jpg")
    for orientation in range(1, 9):
        exif = Image.Exif()
        exif[0x0112] = orientation
        color.save(folder / f"turned-{orientation}.jpg", exif=exif, optimize=True)
    expected = {}
    for file in sorted(folder.iterdir()):
        image = ImageOps.exif_transpose(Image.open(file))
        if file.name == "deep.png":
            image = Image.fromarray((np.array(image) // 257).astype("u1"))
        flat = Image.alpha_composite(Image.new("RGBA", image.size, "white"), image.convert("RGBA")).convert("RGB")
        expected[file.name] = np.array(flat.resize((4, 2), Image.Resampling.BOX)).transpose(2, 0, 1).ravel().tolist()
    (ROOT / "pillow.json").write_text(json.dumps(expected) + "\n")


if __name__ == "__main__":
    for write in [graphs, scores, arrays, images]:
        (ROOT / write.__name__).mkdir(parents=True, exist_ok=True)
        write(ROOT / write.__name__)
