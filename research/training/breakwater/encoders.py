"""The networks of the candidates. Each turns a standardised window into the few numbers that the corrections are made of."""

import torch
from torch import nn

# In standard deviations. A series that moves by less gives a nearly even image, so that noise is not stretched into a pattern.
LEAST_RANGE = 1.0


def draw_gramian_fields(series: torch.Tensor) -> torch.Tensor:
    """
    Gramian angular summation fields (Wang and Oates 2015): each value becomes the cosine of an angle, and the pixel (i, j)
    is the cosine of the sum of the angles i and j. [batch, series, steps] -> [batch, series, steps, steps].
    """
    low = series.amin(dim=2, keepdim=True)
    high = series.amax(dim=2, keepdim=True)

    cosine = (2.0 * series - high - low) / (high - low + LEAST_RANGE)
    sine = torch.sqrt(1.0 - cosine * cosine)

    return cosine[:, :, :, None] * cosine[:, :, None, :] - sine[:, :, :, None] * sine[:, :, None, :]


class GramianCnn(nn.Module):
    """A CNN that sees nothing but three images: of the asset's price, of the market's price, and of the asset's volatility."""

    def __init__(self, columns: list[str], spec: dict) -> None:
        super().__init__()
        hours = spec["stride"]
        units = spec["units"]

        self.returns = [columns.index(f"return{hours}"), columns.index(f"marketReturn{hours}")]
        self.volatility = [columns.index(f"volRatio{hours}")]

        self.layers = nn.Sequential(
            nn.Conv2d(3, units, spec["kernel"], stride=spec["kernel"]),
            nn.ReLU(),
            nn.Conv2d(units, units, 3, stride=2),
            nn.ReLU(),
            nn.Flatten(),
            nn.Dropout(spec["dropout"]),
        )

        side = (spec["steps"] // spec["kernel"] - 1) // 2
        self.width = units * side * side

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        prices = torch.cumsum(x[:, :, self.returns], dim=1)
        series = torch.cat([prices, x[:, :, self.volatility]], dim=2)

        return self.layers(draw_gramian_fields(series.transpose(1, 2)))


class CrossAssetTransformer(nn.Module):
    """
    A Transformer encoder with two tokens for each step: the asset, and the market. Every token attends to every other, so
    across time and across assets at once. The market is bitcoin and ether, of which a member's inputs hold only the mean.
    """

    def __init__(self, columns: list[str], spec: dict) -> None:
        super().__init__()
        units = spec["units"]

        self.asset_columns = [i for i, name in enumerate(columns) if not name.startswith("market")]
        self.market_columns = [i for i, name in enumerate(columns) if name.startswith(("missing", "market"))]

        self.asset = nn.Linear(len(self.asset_columns), units)
        self.market = nn.Linear(len(self.market_columns), units)
        self.position = nn.Parameter(0.1 * torch.randn(spec["steps"], units))

        layers = [
            nn.TransformerEncoderLayer(units, spec["heads"], 2 * units, dropout=0.1, batch_first=True, norm_first=True)
            for _ in range(spec["layers"])
        ]
        self.layers = nn.Sequential(*layers, nn.LayerNorm(units))
        self.dropout = nn.Dropout(spec["dropout"])
        self.width = units

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        asset = self.asset(x[:, :, self.asset_columns]) + self.position
        market = self.market(x[:, :, self.market_columns]) + self.position

        # The last token is the asset's newest step.
        tokens = self.layers(torch.cat([market, asset], dim=1))
        return self.dropout(tokens[:, -1])


NETWORKS = {"cnn": GramianCnn, "transformer": CrossAssetTransformer}
