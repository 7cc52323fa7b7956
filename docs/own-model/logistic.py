"""Fits a logistic regression with scikit-learn, and exports it as an ONNX file that a node can run.

Usage: python logistic.py DATASET_FOLDER FILE.onnx
"""

import json
import sys
from datetime import UTC, datetime
from pathlib import Path

import numpy as np
import onnx
import pyarrow.parquet
from onnx import TensorProto, helper, numpy_helper
from skl2onnx import to_onnx
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import Pipeline, make_pipeline
from sklearn.preprocessing import StandardScaler

FALLS = np.array([0.01, 0.02, 0.03, 0.05, 0.08, 0.12, 0.20, 0.30, 0.45])
# The later hours stay unseen, so that you can judge the model on them.
TRAIN_UNTIL = datetime(2023, 7, 1, tzinfo=UTC).timestamp()
DAY = 86_400


def read_rows(folder: Path) -> tuple[np.ndarray, np.ndarray]:
    """Returns the features of each usable hour, and how many of FALLS the price reached in the next day."""
    names = json.loads((folder / "dataset.json").read_text())["features"]
    table = pyarrow.parquet.read_table(folder / "dataset.parquet")
    features = np.column_stack([table[name].to_numpy() for name in names]).astype(np.float32)
    lowest = table["min24"].to_numpy()

    is_known = (table["missing"].to_numpy() == 0) & np.isfinite(lowest)
    is_used = is_known & (table["hour"].to_numpy() + DAY <= TRAIN_UNTIL)
    reached = (lowest[is_used, None] <= np.log1p(-FALLS)).sum(axis=1)
    if not reached.any():
        sys.exit(f"{folder} has no fall before TRAIN_UNTIL: add older prices, or move that date.")

    return features[is_used], reached


def export(pipeline: Pipeline, features: np.ndarray) -> onnx.ModelProto:
    """Returns the pipeline as a graph from `window` [batch, 1, 30] to `probability` [batch, 9]."""
    model = to_onnx(pipeline, features[:1], options={"zipmap": False}, target_opset=17)
    graph = model.graph

    # The chance of at least a fall is the sum over all classes that reach it, so it cannot rise with the fall.
    sums = (pipeline.classes_[:, None] > np.arange(len(FALLS))).astype(np.float32)
    graph.initializer.append(numpy_helper.from_array(sums, "sums"))
    graph.initializer.append(numpy_helper.from_array(np.array(1, np.float32), "one"))

    graph.node.insert(0, helper.make_node("Flatten", ["window"], [graph.input[0].name]))
    graph.node.append(helper.make_node("MatMul", ["probabilities", "sums"], ["summed"]))
    # Rounding can lift a sum just above 1.
    graph.node.append(helper.make_node("Min", ["summed", "one"], ["probability"]))

    del graph.input[:]
    del graph.output[:]
    window = ("batch", 1, features.shape[1])
    graph.input.append(helper.make_tensor_value_info("window", TensorProto.FLOAT, window))
    graph.output.append(helper.make_tensor_value_info("probability", TensorProto.FLOAT, ["batch", len(FALLS)]))

    return model


if len(sys.argv) != 3:
    sys.exit(__doc__)

features, reached = read_rows(Path(sys.argv[1]))
pipeline = make_pipeline(StandardScaler(), LogisticRegression(max_iter=300)).fit(features, reached)
onnx.save(export(pipeline, features), sys.argv[2])
print(f"Fitted on {len(features)} hours, and wrote {sys.argv[2]}.")
