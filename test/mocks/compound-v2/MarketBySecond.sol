// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice A Compound v2 market that counts interest by second, as Moonwell's do. A test sets its totals.
contract MarketBySecond {
    uint256 public constant borrowRatePerTimestamp = 1e9;
    uint256 public constant reserveFactorMantissa = 0.1e18;

    address public immutable underlying;

    uint256 public getCash;
    uint256 public totalBorrows;
    uint256 public totalReserves;
    uint256 public totalSupply;
    uint256 public accrualBlockTimestamp = block.timestamp;

    constructor(address token) {
        underlying = token;
    }

    /// @notice A share is worth 0.02 tokens.
    function setTotals(uint256 cash, uint256 borrows) external {
        accrueInterest();
        getCash = cash;
        totalBorrows = borrows;
        totalSupply = (cash + borrows) * 50;
    }

    function accrueInterest() public {
        uint256 interest = (borrowRatePerTimestamp * (block.timestamp - accrualBlockTimestamp) * totalBorrows) / 1e18;

        totalBorrows += interest;
        totalReserves += (interest * reserveFactorMantissa) / 1e18;
        accrualBlockTimestamp = block.timestamp;
    }
}

/// @notice A market that keeps seconds under the names of blocks, as Mendi's do. It has 600 units of cash, and 400 of debt.
contract MarketWithSecondsAsBlocks {
    uint256 public constant borrowRatePerBlock = 1e9;
    uint256 public constant reserveFactorMantissa = 0;
    uint256 public constant getCash = 600e6;
    uint256 public constant totalReserves = 0;

    address public immutable underlying;

    uint256 public totalBorrows = 400e6;
    uint256 public accrualBlockNumber = block.timestamp;

    constructor(address token) {
        underlying = token;
    }

    function accrueInterest() external {
        totalBorrows += (borrowRatePerBlock * (block.timestamp - accrualBlockNumber) * totalBorrows) / 1e18;
        accrualBlockNumber = block.timestamp;
    }
}

/// @notice A market that counts another chain's blocks.
contract MarketWithAnotherClock {
    uint256 public constant borrowRatePerBlock = 1e9;

    address public immutable underlying;

    uint256 public accrualBlockNumber;

    constructor(address token) {
        underlying = token;
    }

    function accrueInterest() external {
        accrualBlockNumber = block.number + 1_000_000;
    }
}
