"""One folder per monitor: model.onnx and manifest.json."""

import hashlib
from pathlib import Path

import numpy as np
import torch

from .history import History
from .nets import MonitorNet
from .specs import EMBARGO_HOURS, FIT_UNTIL


def manifest(
    net: MonitorNet, history: History, spec: dict, rows: np.ndarray, folds: list[dict], path: Path, seed: int
) -> dict:
    """rows: what the file was fitted on. folds: measured out of fold, from targets.py."""
    labels = history.labels(spec["events"])[rows]
    hours = history.hour[rows].astype("datetime64[s]")
    tensor = lambda name: {"name": name, "dims": ["batch", len(spec["events"])]}
    weights = net.prior.weights().detach().numpy()
    scale, mean = net.scale.numpy()[net.prior.columns], net.mean.numpy()[net.prior.columns]
    return {
        "schemaVersion": 1,
        "id": spec["id"],
        "kind": history.kind,
        "title": spec["title"],
        "file": path.name,
        "sha256": "0x" + hashlib.sha256(path.read_bytes()).hexdigest(),
        "architecture": "signed logit" + (f" + LSTM of {spec['units']} units, correction within ±{spec['cap']} log-odds" if net.residual else ""),
        "residual": bool(net.residual),
        "parameters": sum(p.numel() for n, p in net.named_parameters() if net.residual or n.startswith("prior")),
        "featureSchema": history.schema_hash,
        "features": history.features,
        "steps": spec["steps"],
        "strideHours": 1,
        "events": [
            {**event, "baseRate": round(float(np.nanmean(labels[:, k])), 8)} for k, event in enumerate(spec["events"])
        ],
        "input": {"name": "window", "dims": ["batch", spec["steps"], len(history.features)]},
        "outputs": [tensor("probability"), tensor("prior")],
        "rule": {
            "inputs": {
                name: {"mean": round(float(m), 6), "scale": round(float(s), 6), "sign": sign}
                for (name, sign), m, s in zip(spec["prior"].items(), mean, scale)
            },
            "weights": weights.round(5).tolist(),
            "bias": net.prior.bias.detach().numpy().round(5).tolist(),
        },
        "trained": {
            "range": {"from": str(hours.min())[:10], "to": FIT_UNTIL},
            "embargoHours": EMBARGO_HOURS,
            "series": history.names,
            "rows": len(rows),
            "datasetSha256": history.sha256,
            "seed": seed,
            "torch": torch.__version__,
        },
        "metrics": {"outOfFold": folds},
    }
