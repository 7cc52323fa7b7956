// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice The part of a Compound v2 comptroller that the adapters use. Forks differ in what their setters return, so no
/// setter declares a result here, and whoever calls one reads the state back.
interface IComptroller {
    /// @notice Stops or allows borrowing from one market. The pause guardian may only stop it.
    function _setBorrowPaused(address market, bool isPaused) external;

    /// @notice Stops or allows supplying to one market. The pause guardian may only stop it.
    function _setMintPaused(address market, bool isPaused) external;

    /// @notice Stops or allows transfers of every market's shares. The pause guardian may only stop them.
    function _setTransferPaused(bool isPaused) external;

    /// @notice Stops or allows all liquidations. The pause guardian may only stop them.
    function _setSeizePaused(bool isPaused) external;

    /// @notice Sets the borrow caps of some markets. Only the admin and the borrow cap guardian.
    function _setMarketBorrowCaps(address[] calldata markets, uint256[] calldata caps) external;

    /// @notice Sets the supply caps of some markets, on the forks that have them.
    function _setMarketSupplyCaps(address[] calldata markets, uint256[] calldata caps) external;

    /// @notice Every market that was ever listed. Some forks keep a market here after they have unlisted it.
    function getAllMarkets() external view returns (address[] memory);

    /// @notice The first field of a market's record. Forks differ in the fields that follow.
    function markets(address market) external view returns (bool isListed);

    /// @notice Whether borrowing from the market is stopped.
    function borrowGuardianPaused(address market) external view returns (bool);

    /// @notice Whether supplying to the market is stopped.
    function mintGuardianPaused(address market) external view returns (bool);

    /// @notice Whether transfers of shares are stopped.
    function transferGuardianPaused() external view returns (bool);

    /// @notice Whether liquidations are stopped.
    function seizeGuardianPaused() external view returns (bool);

    /// @notice A market's debt must stay below this amount. 0 means unlimited.
    function borrowCaps(address market) external view returns (uint256);

    /// @notice A market's supply cap. Forks differ in its unit and in the meaning of 0.
    function supplyCaps(address market) external view returns (uint256);

    /// @notice Who may set borrow caps besides the admin.
    function borrowCapGuardian() external view returns (address);

    /// @notice Who may set supply caps besides the admin, on the forks that have this role.
    function supplyCapGuardian() external view returns (address);
}
