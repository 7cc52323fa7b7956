// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {DemoAccount} from "./DemoAccount.sol";
import {DemoToken} from "./DemoToken.sol";

// The doubles of the fixture of Aave's Ethereum Core. The adapters have the getters of those in
// github.com/aave-dao/aave-price-feeds. Like them, they answer `latestAnswer` and keep no rounds. Anyone may set their figures.
// solhint-disable one-contract-per-file, var-name-mixedcase, immutable-vars-naming

interface ICorePrice {
    function latestAnswer() external view returns (int256);

    function decimals() external view returns (uint8);
}

interface ICorePool {
    function supply(address asset, uint256 amount, address onBehalfOf, uint16 referral) external;

    function borrow(address asset, uint256 amount, uint256 rateMode, uint16 referral, address onBehalfOf) external;

    function setUserEMode(uint8 category) external;
}

/// @notice Opens many loans in one transaction, each in an account of its own.
contract CoreBook {
    struct Amount {
        DemoToken token;
        uint256 amount;
    }

    struct Opening {
        uint8 eMode;
        Amount[] collateral;
        Amount[] debt;
    }

    uint256 private constant _VARIABLE_RATE = 2;

    ICorePool private immutable _pool;
    address private immutable _template = address(new DemoAccount());

    constructor(ICorePool pool) {
        _pool = pool;
    }

    function lend(Amount[] calldata amounts) external {
        for (uint256 i = 0; i < amounts.length; ++i) _supply(amounts[i], address(this));
    }

    function open(Opening[] calldata openings) external {
        for (uint256 i = 0; i < openings.length; ++i) _open(openings[i]);
    }

    function _open(Opening calldata opening) private {
        DemoAccount account = DemoAccount(Clones.clone(_template));
        account.setDriver(address(this));

        if (opening.eMode != 0) account.execute(address(_pool), abi.encodeCall(_pool.setUserEMode, (opening.eMode)));
        for (uint256 i = 0; i < opening.collateral.length; ++i) {
            Amount calldata held = opening.collateral[i];
            // The pool makes a supply collateral only for whoever supplies it himself.
            held.token.mint(address(account), held.amount);
            account.execute(address(held.token), abi.encodeCall(held.token.approve, (address(_pool), held.amount)));
            account.execute(
                address(_pool),
                abi.encodeCall(_pool.supply, (address(held.token), held.amount, address(account), 0))
            );
        }
        for (uint256 i = 0; i < opening.debt.length; ++i) {
            Amount calldata owed = opening.debt[i];
            account.execute(
                address(_pool),
                abi.encodeCall(_pool.borrow, (address(owed.token), owed.amount, _VARIABLE_RATE, 0, address(account)))
            );
        }
    }

    function _supply(Amount calldata one, address to) private {
        one.token.mint(address(this), one.amount);
        one.token.approve(address(_pool), one.amount);
        _pool.supply(address(one.token), one.amount, to, 0);
    }
}

/// @notice Answers `symbol()` with a bytes32, as MKR does.
contract CoreMakerToken is DemoToken("Maker", "MKR", 18) {
    function symbol() public pure override returns (string memory) {
        // Leaves the call at once, so no memory is used afterwards.
        assembly {
            mstore(0, "MKR")
            return(0, 32)
        }
    }
}

abstract contract CoreAdapter {
    uint8 public constant decimals = 8; // solhint-disable-line const-name-snakecase
    string public description;

    constructor(string memory newDescription) {
        description = newDescription;
    }
}

/// @notice A base price times an exchange rate, as PriceCapAdapterBase.
contract CoreRateAdapter is CoreAdapter {
    uint8 public constant DECIMALS = 8;
    uint8 public constant RATIO_DECIMALS = 18;
    ICorePrice public immutable BASE_TO_USD_AGGREGATOR;
    address public immutable RATIO_PROVIDER;
    int256 public getRatio;

    constructor(string memory name, ICorePrice base, address provider, int256 ratio) CoreAdapter(name) {
        BASE_TO_USD_AGGREGATOR = base;
        RATIO_PROVIDER = provider;
        getRatio = ratio;
    }

    function setRatio(int256 newRatio) external {
        getRatio = newRatio;
    }

    function latestAnswer() external view returns (int256) {
        return (BASE_TO_USD_AGGREGATOR.latestAnswer() * getRatio) / 1e18;
    }

    function isCapped() external pure returns (bool) {
        return false;
    }
}

/// @notice A stablecoin's price up to a cap, as PriceCapAdapterStable.
contract CoreStableAdapter is CoreAdapter {
    int256 public constant getPriceCap = 1.04e8; // solhint-disable-line const-name-snakecase
    ICorePrice public immutable ASSET_TO_USD_AGGREGATOR;

    constructor(string memory name, ICorePrice asset) CoreAdapter(name) {
        ASSET_TO_USD_AGGREGATOR = asset;
    }

    function latestAnswer() external view returns (int256) {
        return isCapped() ? getPriceCap : ASSET_TO_USD_AGGREGATOR.latestAnswer();
    }

    function isCapped() public view returns (bool) {
        return ASSET_TO_USD_AGGREGATOR.latestAnswer() > getPriceCap;
    }
}

/// @notice A euro coin's price, capped against the euro's, as EURPriceCapAdapterStable. Its base only sets the cap.
contract CoreEuroAdapter is CoreAdapter {
    uint8 public constant RATIO_DECIMALS = 8;
    int256 public constant getPriceCapRatio = 1.04e8; // solhint-disable-line const-name-snakecase
    ICorePrice public immutable ASSET_TO_USD_AGGREGATOR;
    ICorePrice public immutable BASE_TO_USD_AGGREGATOR;

    constructor(string memory name, ICorePrice asset, ICorePrice base) CoreAdapter(name) {
        ASSET_TO_USD_AGGREGATOR = asset;
        BASE_TO_USD_AGGREGATOR = base;
    }

    function latestAnswer() external view returns (int256) {
        int256 price = ASSET_TO_USD_AGGREGATOR.latestAnswer();
        int256 cap = (BASE_TO_USD_AGGREGATOR.latestAnswer() * getPriceCapRatio) / 1e8;
        return price > cap ? cap : price;
    }
}

/// @notice A principal token: its asset's price less a discount that runs out at maturity, as PendlePriceCapAdapter.
contract CorePendleAdapter is CoreAdapter {
    uint8 public constant DECIMALS = 8;
    uint64 public constant discountRatePerYear = 0.05e18; // solhint-disable-line const-name-snakecase
    ICorePrice public immutable ASSET_TO_USD_AGGREGATOR;
    address public immutable PENDLE_PRINCIPAL_TOKEN;
    uint256 public immutable MATURITY;

    constructor(string memory name, ICorePrice asset, address token, uint256 maturity) CoreAdapter(name) {
        ASSET_TO_USD_AGGREGATOR = asset;
        PENDLE_PRINCIPAL_TOKEN = token;
        MATURITY = maturity;
    }

    function latestAnswer() external view returns (int256) {
        return (ASSET_TO_USD_AGGREGATOR.latestAnswer() * int256(1e18 - getCurrentDiscount())) / 1e18;
    }

    function getCurrentDiscount() public view returns (uint256) {
        return MATURITY > block.timestamp ? ((MATURITY - block.timestamp) * discountRatePerYear) / 365 days : 0;
    }
}

/// @notice The product of two feeds, as CLSynchronicityPriceAdapterPegToBase.
contract CoreComposedAdapter is CoreAdapter {
    uint8 public constant DECIMALS = 8;
    ICorePrice public immutable PEG_TO_BASE;
    ICorePrice public immutable ASSET_TO_PEG;

    constructor(string memory name, ICorePrice pegToBase, ICorePrice assetToPeg) CoreAdapter(name) {
        PEG_TO_BASE = pegToBase;
        ASSET_TO_PEG = assetToPeg;
    }

    function latestAnswer() external view returns (int256) {
        return (PEG_TO_BASE.latestAnswer() * ASSET_TO_PEG.latestAnswer()) / int256(10 ** ASSET_TO_PEG.decimals());
    }
}

/// @notice A price that an admin sets, as FixedPriceAdapter.
contract CoreFixedAdapter is CoreAdapter {
    uint8 public constant DECIMALS = 8;
    int256 public price;

    constructor(string memory name, int256 newPrice) CoreAdapter(name) {
        price = newPrice;
    }

    function setPrice(int256 newPrice) external {
        price = newPrice;
    }

    function latestAnswer() external view returns (int256) {
        return price;
    }
}
