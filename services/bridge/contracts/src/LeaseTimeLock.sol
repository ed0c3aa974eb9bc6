// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";

/// @notice One leg of an atomic swap in lease tokens, with the rules of HashedTimeLock. It has no owner. Unaudited.
/// @dev It has no hook for batches, so a batch transfer to it reverts.
contract LeaseTimeLock {
    enum State { None, Locked, Claimed, Refunded }

    /// @param hashlock the SHA-256 of a secret of 32 bytes
    /// @param deadline the first second in which it can be refunded
    struct Terms {
        address sender;
        address recipient;
        IERC1155 token;
        uint256 tokenId;
        uint256 amount;
        bytes32 hashlock;
        uint64 deadline;
    }

    /// @dev An id is keccak256(abi.encode(terms)).
    mapping(bytes32 id => State) public states;

    event Locked(bytes32 indexed id, bytes32 indexed hashlock, Terms terms);
    event Claimed(bytes32 indexed id, bytes32 indexed hashlock, bytes32 secret);
    event Refunded(bytes32 indexed id);

    error BadTerms();
    error WrongState();
    error WrongSecret();
    error TooLate();
    error TooEarly();

    /// @notice Locks what safeTransferFrom sends here, so the sender need not approve this contract for all its leases.
    /// @dev The caller is the token of the terms, so it cannot create a lock in another token.
    /// @param data abi.encode(recipient, hashlock, deadline); a transfer without it reverts
    function onERC1155Received(address, address from, uint256 tokenId, uint256 amount, bytes calldata data) external returns (bytes4) {
        Terms memory terms = Terms(from, address(0), IERC1155(msg.sender), tokenId, amount, 0, 0);
        (terms.recipient, terms.hashlock, terms.deadline) = abi.decode(data, (address, bytes32, uint64));
        require(from != address(0) && terms.recipient != address(0) && amount > 0, BadTerms());
        require(block.timestamp < terms.deadline, TooLate());
        emit Locked(_move(terms, State.None, State.Locked), terms.hashlock, terms);
        return this.onERC1155Received.selector;
    }

    /// @notice Pays the recipient, until the refund. Anybody who knows the secret may call it.
    function claim(Terms calldata terms, bytes32 secret) external {
        require(sha256(abi.encodePacked(secret)) == terms.hashlock, WrongSecret());
        emit Claimed(_move(terms, State.Locked, State.Claimed), terms.hashlock, secret);
        terms.token.safeTransferFrom(address(this), terms.recipient, terms.tokenId, terms.amount, "");
    }

    /// @notice Pays the sender back. Anybody may call it.
    function refund(Terms calldata terms) external {
        require(block.timestamp >= terms.deadline, TooEarly());
        emit Refunded(_move(terms, State.Locked, State.Refunded));
        terms.token.safeTransferFrom(address(this), terms.sender, terms.tokenId, terms.amount, "");
    }

    function _move(Terms memory terms, State from, State to) private returns (bytes32 id) {
        id = keccak256(abi.encode(terms));
        require(states[id] == from, WrongState());
        states[id] = to;
    }
}
