// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IMetaMorphoQueue, IMorphoDebt} from "../interfaces/morpho/IMorphoDebt.sol";
import {LossFeed} from "./LossFeed.sol";

/// @title MetaMorphoLossFeed
/// @notice The losses of the Morpho Blue markets that a MetaMorpho vault may lend to, whoever lent the money. Morpho takes bad
/// debt from what all shares of a market's lenders are worth, and nothing else lowers that.
///
/// - Interest that lenders earned since the last recording is deducted from a loss.
/// - A market counts from the first recording that finds it in the vault's withdraw queue to the first that does not.
/// - Where every lender leaves a market and some come back before the next recording, the interest of earlier times looks like
///   a loss. A deposit that nobody can withdraw, as Morpho advises for new markets, rules this out.
///
/// Trusts: Morpho Blue, and the vault's curator with its queue.
contract MetaMorphoLossFeed is LossFeed {
    /// @notice A Morpho market at the last recording.
    struct Market {
        /// What a share of its lenders is worth, times `SCALE`.
        uint256 sharePrice;
        uint256 shares;
        uint256 debt;
    }

    uint256 private constant SCALE = 1e36;
    /// @dev Morpho's SharesMathLib counts these as if they were in every market.
    uint256 private constant VIRTUAL_SHARES = 1e6;
    uint256 private constant VIRTUAL_ASSETS = 1;

    mapping(bytes32 marketId => Market) private _markets;
    /// @dev The vault's markets at the last recording.
    bytes32[] private _queue;

    constructor(address newPool) LossFeed(newPool) {}

    /// @inheritdoc LossFeed
    function parts() external view override returns (uint256) {
        (, bytes32[] memory ids) = _lentTo();
        return ids.length;
    }

    function _takeStock() internal virtual override returns (uint256 lost, uint256 debt) {
        (IMorphoDebt morpho, bytes32[] memory queue) = _lentTo();
        bytes32[] memory known = _queue;
        for (uint256 i = 0; i < known.length; ++i) {
            lost += _lossOf(morpho, known[i]);
            debt += _markets[known[i]].debt;
        }
        // What a market lost before the vault took it on is not the vault's.
        for (uint256 i = 0; i < queue.length; ++i) _lossOf(morpho, queue[i]);
        _queue = queue;
    }

    /// @dev The markets that count now, each once.
    function _lentTo() internal view virtual returns (IMorphoDebt morpho, bytes32[] memory ids) {
        return _queueOf(IMetaMorphoQueue(pool));
    }

    function _queueOf(IMetaMorphoQueue vault) internal view returns (IMorphoDebt morpho, bytes32[] memory ids) {
        ids = new bytes32[](vault.withdrawQueueLength());
        for (uint256 i = 0; i < ids.length; ++i) ids[i] = vault.withdrawQueue(i);
        return (vault.MORPHO(), ids);
    }

    /// @dev What the market's lenders lost since this was last asked, in the vault's asset.
    function _lossOf(IMorphoDebt morpho, bytes32 id) private returns (uint256 lost) {
        (, , , , uint256 usedAt, ) = morpho.market(id);
        morpho.accrueInterest(morpho.idToMarketParams(id));
        (uint256 assets, uint256 shares, uint256 debt, , , ) = morpho.market(id);
        Market storage market = _markets[id];
        uint256 sharePrice = Math.mulDiv(assets + VIRTUAL_ASSETS, SCALE, shares + VIRTUAL_SHARES);
        shares = _lasting(shares, market.shares, usedAt);
        if (sharePrice < market.sharePrice) lost = Math.mulDiv(shares, market.sharePrice - sharePrice, SCALE);
        (market.sharePrice, market.shares, market.debt) = (sharePrice, shares, _lasting(debt, market.debt, usedAt));
    }
}
