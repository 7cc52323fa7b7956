// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IPool} from "@aave-dao/aave-v3-origin/src/contracts/interfaces/IPool.sol";
import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IDeleverager} from "../../contracts/interfaces/IDeleverager.sol";
import {DemoAccount} from "./DemoAccount.sol";
import {DemoToken} from "./DemoToken.sol";

/// @notice Drives hundreds of borrowers of one Aave pool in few transactions. Each has an account of its own; what one
/// cannot do (its borrow is refused, the reserve is frozen) is an event and stops no other.
contract DemoBorrowers {
    /// @param id The borrower's number in the scenario.
    /// @param second A further collateral, or `collateral` again where there is none.
    struct Loan {
        uint256 id;
        address collateral;
        address second;
        address debt;
        uint8 eMode;
    }

    /// @dev What is supplied or repaid is minted first; what is borrowed is spent outside the market.
    /// @param repayAmount type(uint256).max repays everything and takes the collateral out.
    struct Change {
        Loan loan;
        uint256 collateralAmount;
        uint256 secondAmount;
        uint256 borrowAmount;
        uint256 repayAmount;
    }

    struct Balance {
        uint256 collateral;
        uint256 second;
        uint256 debt;
    }

    struct Protection {
        uint256 id;
        address deleverager;
        IDeleverager.Terms terms;
    }

    event Changed(uint256 indexed id, address account);
    event Refused(uint256 indexed id, bytes cause);

    error OnlySelf(address caller);

    /// @dev Where borrowed and withdrawn tokens go: outside the market.
    address private constant _OUTSIDE = address(0xdEaD);
    uint256 private constant _VARIABLE_RATE = 2;

    IPool public immutable pool;
    address private immutable _template = address(new DemoAccount());

    mapping(uint256 id => address account) private _accounts;

    constructor(IPool newPool) {
        pool = newPool;
    }

    /// @notice Lends `amount` to the pool, for others to borrow.
    function lend(DemoToken token, uint256 amount) external {
        token.mint(address(this), amount);
        token.approve(address(pool), amount);
        pool.supply(address(token), amount, address(this), 0);
    }

    /// @notice A borrower's first change opens the account.
    function change(Change[] calldata changes) external {
        for (uint256 i = 0; i < changes.length; ++i) {
            try this.changeOne(changes[i]) returns (address account) {
                emit Changed(changes[i].loan.id, account);
            } catch (bytes memory cause) {
                emit Refused(changes[i].loan.id, cause);
            }
        }
    }

    function changeOne(Change calldata c) external returns (address account) {
        if (msg.sender != address(this)) revert OnlySelf(msg.sender);
        Loan calldata loan = c.loan;
        account = _accounts[loan.id];
        if (account == address(0)) account = _open(loan);
        if (c.collateralAmount > 0) _supply(account, loan.collateral, c.collateralAmount);
        if (c.secondAmount > 0) _supply(account, loan.second, c.secondAmount);
        if (c.borrowAmount > 0) _borrow(account, loan.debt, c.borrowAmount);
        if (c.repayAmount == type(uint256).max) _close(account, loan);
        else if (c.repayAmount > 0) _repay(account, loan.debt, c.repayAmount);
    }

    /// @notice Each borrower approves the aTokens of its collaterals, and sets its terms.
    function protect(Protection[] calldata protections) external {
        for (uint256 i = 0; i < protections.length; ++i) {
            Protection calldata p = protections[i];
            bytes memory call = abi.encodeCall(IERC20.approve, (p.deleverager, type(uint256).max));
            for (uint256 j = 0; j < p.terms.collaterals.length; ++j) {
                _do(_accounts[p.id], pool.getReserveAToken(p.terms.collaterals[j]), call);
            }
            call = abi.encodeCall(IDeleverager.protect, (p.terms, new IDeleverager.Permit[](0)));
            _do(_accounts[p.id], p.deleverager, call);
        }
    }

    /// @notice What each loan has and owes now.
    function balances(Loan[] calldata loans) external view returns (Balance[] memory result) {
        result = new Balance[](loans.length);
        for (uint256 i = 0; i < loans.length; ++i) {
            Loan calldata loan = loans[i];
            address account = _accounts[loan.id];
            result[i].collateral = _held(account, loan.collateral);
            if (loan.second != loan.collateral) result[i].second = _held(account, loan.second);
            result[i].debt = _owed(account, loan.debt);
        }
    }

    function _open(Loan calldata loan) private returns (address account) {
        account = Clones.clone(_template);
        _accounts[loan.id] = account;
        DemoAccount(account).setDriver(address(this));
        if (loan.eMode != 0) _do(account, address(pool), abi.encodeCall(IPool.setUserEMode, (loan.eMode)));
    }

    function _close(address account, Loan calldata loan) private {
        _repay(account, loan.debt, _owed(account, loan.debt));
        _withdraw(account, loan.collateral);
        _withdraw(account, loan.second);
    }

    function _withdraw(address account, address token) private {
        if (_held(account, token) == 0) return;
        _do(account, address(pool), abi.encodeCall(IPool.withdraw, (token, type(uint256).max, _OUTSIDE)));
    }

    function _supply(address account, address token, uint256 amount) private {
        DemoToken(token).mint(account, amount);
        _do(account, token, abi.encodeCall(IERC20.approve, (address(pool), amount)));
        _do(account, address(pool), abi.encodeCall(IPool.supply, (token, amount, account, 0)));
    }

    function _borrow(address account, address token, uint256 amount) private {
        _do(account, address(pool), abi.encodeCall(IPool.borrow, (token, amount, _VARIABLE_RATE, 0, account)));
        _do(account, token, abi.encodeCall(IERC20.transfer, (_OUTSIDE, amount)));
    }

    function _repay(address account, address token, uint256 amount) private {
        DemoToken(token).mint(account, amount);
        _do(account, token, abi.encodeCall(IERC20.approve, (address(pool), amount)));
        _do(account, address(pool), abi.encodeCall(IPool.repay, (token, amount, _VARIABLE_RATE, account)));
    }

    function _do(address account, address target, bytes memory data) private {
        DemoAccount(account).execute(target, data);
    }

    function _held(address account, address token) private view returns (uint256) {
        return IERC20(pool.getReserveAToken(token)).balanceOf(account);
    }

    function _owed(address account, address token) private view returns (uint256) {
        return IERC20(pool.getReserveVariableDebtToken(token)).balanceOf(account);
    }
}
