// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What a proposal's calls do to balances, told by making them: in an `eth_call` whose result is thrown away.
interface IPayloadSimulator {
    /// @notice A call as the timelock would make it.
    struct PayloadCall {
        address target;
        uint256 value;
        bytes data;
    }

    /// @notice Whose balance of what is read; the zero address is ether.
    struct Holding {
        address token;
        address holder;
    }

    /// @notice A balance in smallest units.
    struct Balance {
        /// @dev False where the token does not answer within its gas, or with less than a word.
        bool known;
        uint256 amount;
    }

    struct Outcome {
        /// @dev Of each holding, in the order asked.
        Balance[] before;
        /// @dev The same after the calls; empty where one of them reverted, since a timelock makes all or none.
        Balance[] afterwards;
        /// @dev Calls that were made and returned: the index of the one that reverted, or the number of all.
        uint256 returned;
        /// @dev The first 256 bytes of what the failing call reverted with.
        bytes reason;
    }

    /// @notice The simulation has too little gas to read the balances again after the proposal's calls.
    /// @custom:advice Give the `eth_call` more gas, or ask for fewer holdings.
    error NotEnoughGas(uint256 left, uint256 needed);

    /// @notice Makes the calls one after the other from the address whose code this stands for, and reads the holdings
    /// before and after. The calls get all the gas there is but what reading the holdings takes: asked with as much as a
    /// transaction may use (EIP-7825), what runs out of it here has little more in one.
    /// @dev From the simulation's caller alone; from anybody else it is what the timelock's own code makes of it.
    /// @param calls The proposal's calls, in their order.
    /// @param holdings Balances to compare; each costs up to 100,000 gas, twice.
    function simulate(
        PayloadCall[] calldata calls,
        Holding[] calldata holdings
    ) external returns (Outcome memory outcome);

    /// @notice Makes the calls, and then asks contracts any questions, for as long as gas and room for answers last. The
    /// first question is always answered: whoever wants the rest asks again.
    /// @dev From the simulation's caller alone. Questions and answers are packed, since there are thousands of them.
    /// @param questions Each is a contract (20 bytes), its gas (4), the length of its calldata (2) and the calldata. The zero
    /// address answers an address in one word with its ether.
    /// @return returned Calls that were made and returned. Nothing is asked unless all did.
    /// @return reason The first 256 bytes of what the failing call reverted with.
    /// @return answers Each is a length (2 bytes) and so many bytes, at most 4,352. A question that reverts has none.
    function ask(
        PayloadCall[] calldata calls,
        bytes calldata questions
    ) external returns (uint256 returned, bytes memory reason, bytes memory answers);
}
