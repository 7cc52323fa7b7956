"""Trains a small LSTM with PyTorch, and exports it as an ONNX file that a node can run.

Usage: python lstm.py DATASET_FOLDER FILE.onnx
"""

import json
import sys
from datetime import UTC, datetime
from pathlib import Path

import numpy as np
import pyarrow.parquet
import torch
from torch import nn

FALLS = np.array([0.01, 0.02, 0.03, 0.05, 0.08, 0.12, 0.20, 0.30, 0.45])
# The later hours stay unseen, so that you can judge the model on them.
TRAIN_UNTIL = datetime(2023, 7, 1, tzinfo=UTC).timestamp()
DAY = 86_400
STEPS = 8
STRIDE_HOURS = 6
UNITS = 8
# Neighbouring hours are nearly the same example, so a longer training learns the past by heart.
UPDATES = 400


def read_rows(folder: Path) -> tuple[torch.Tensor, torch.Tensor, torch.Tensor]:
    """Returns all rows of features, the row numbers of each window, and which of FALLS followed that window."""
    names = json.loads((folder / "dataset.json").read_text())["features"]
    table = pyarrow.parquet.read_table(folder / "dataset.parquet")
    features = np.column_stack([table[name].to_numpy() for name in names]).astype(np.float32)
    lowest = table["min24"].to_numpy()

    # An asset's rows follow each other hour by hour, and its first month is missing, so no window spans two assets.
    is_known = (table["missing"].to_numpy() == 0) & np.isfinite(lowest)
    newest = np.flatnonzero(is_known & (table["hour"].to_numpy() + DAY <= TRAIN_UNTIL))
    windows = newest[:, None] + STRIDE_HOURS * np.arange(1 - STEPS, 1)

    fell = lowest[newest, None] <= np.log1p(-FALLS)
    if not fell.any():
        sys.exit(f"{folder} has no fall before TRAIN_UNTIL: add older prices, or move that date.")

    return torch.from_numpy(features), torch.from_numpy(windows), torch.from_numpy(fell).float()


class Forecaster(nn.Module):
    """From `window` [batch, STEPS, 30] to `probability` [batch, 9]."""

    def __init__(self, rows: torch.Tensor) -> None:
        super().__init__()
        self.centre = rows.mean(dim=0)
        self.scale = rows.std(dim=0).clamp(min=0.1)
        self.lstm = nn.LSTM(rows.shape[1], UNITS, batch_first=True)
        self.head = nn.Linear(UNITS, len(FALLS))

    def forward(self, window: torch.Tensor) -> torch.Tensor:
        states, _ = self.lstm((window - self.centre) / self.scale)

        # Each fall's chance is a share of the one before it, so it cannot rise with the fall.
        return torch.exp(-nn.functional.softplus(self.head(states[:, -1])).cumsum(dim=1))


if len(sys.argv) != 3:
    sys.exit(__doc__)

torch.manual_seed(1)
torch.set_num_threads(1)
features, windows, fell = read_rows(Path(sys.argv[1]))
model = Forecaster(features[windows[:, -1]])
optimizer = torch.optim.AdamW(model.parameters(), lr=0.005)

for batch in torch.randint(len(windows), (UPDATES, 512)):
    optimizer.zero_grad()
    nn.functional.binary_cross_entropy(model(features[windows[batch]]), fell[batch]).backward()
    optimizer.step()

torch.onnx.export(
    model.eval(),
    (features[windows[:1]],),
    sys.argv[2],
    input_names=["window"],
    output_names=["probability"],
    dynamic_axes={"window": {0: "batch"}, "probability": {0: "batch"}},
    dynamo=False,
    external_data=False,
)
print(f"Trained on {len(windows)} hours, and wrote {sys.argv[2]}.")
