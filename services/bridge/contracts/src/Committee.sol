// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";

/// @notice Who signs for a venue, and how many signatures each action needs. Unaudited.
abstract contract Committee is EIP712 {
    /// @param signers in ascending order
    /// @param quorum signatures for mints, anchors, and withdrawals within the daily limit
    /// @param priceQuorum signatures for an index round
    /// @param largeQuorum signatures for any other withdrawal, and for new rules
    struct Rules {
        address[] signers;
        uint8 quorum;
        uint8 priceQuorum;
        uint8 largeQuorum;
        uint64 dailyLimitMicros;
    }

    uint256 private constant MAX_SIGNERS = 32;
    uint256 private constant SIGNATURE_BYTES = 65;
    bytes32 private constant RULES_TYPE = keccak256(
        "Rules(uint64 nonce,address[] signers,uint8 quorum,uint8 priceQuorum,uint8 largeQuorum,uint64 dailyLimitMicros)"
    );

    Rules internal _rules;
    mapping(address => bool) public isSigner;
    uint64 public rulesNonce;
    bool public paused;

    event RulesSet(Rules rules);
    event Paused(address signer);

    error BadRules();
    error BadSignatures();
    error TooFewSignatures();
    error IsPaused();
    error NotSigner();

    constructor(Rules memory first) EIP712("Calx bridge", "1") {
        _setRules(first);
    }

    modifier whenRunning() {
        require(!paused, IsPaused());
        _;
    }

    function rules() external view returns (Rules memory) {
        return _rules;
    }

    /// @notice Any one signer can stop deposits and orders. Only `setRules` starts them again.
    function pause() external {
        require(isSigner[msg.sender], NotSigner());
        paused = true;
        emit Paused(msg.sender);
    }

    /// @notice Replaces the rules and ends a pause. The signatures cover `rulesNonce`, so they work once.
    function setRules(Rules calldata next, bytes calldata signatures) external {
        bytes32 signers = keccak256(abi.encodePacked(next.signers));
        bytes32 hash = keccak256(
            abi.encode(RULES_TYPE, rulesNonce++, signers, next.quorum, next.priceQuorum, next.largeQuorum, next.dailyLimitMicros)
        );
        require(_countSigners(hash, signatures) >= _rules.largeQuorum, TooFewSignatures());
        paused = false;
        _setRules(next);
    }

    /// @dev Signatures are concatenated in ascending order of their signers, which rules out counting one twice.
    function _countSigners(bytes32 structHash, bytes calldata signatures) internal view virtual returns (uint256 count) {
        require(signatures.length % SIGNATURE_BYTES == 0, BadSignatures());
        bytes32 digest = _hashTypedDataV4(structHash);
        address previous;
        for (; count * SIGNATURE_BYTES < signatures.length; count++) {
            uint256 start = count * SIGNATURE_BYTES;
            address signer = ECDSA.recoverCalldata(digest, signatures[start:start + SIGNATURE_BYTES]);
            require(signer > previous && isSigner[signer], BadSignatures());
            previous = signer;
        }
    }

    function _setRules(Rules memory next) private {
        uint256 size = next.signers.length;
        require(size <= MAX_SIGNERS && next.quorum > 0 && next.priceQuorum > 0, BadRules());
        require(next.quorum <= next.largeQuorum && next.priceQuorum <= size && next.largeQuorum <= size, BadRules());
        for (uint256 i; i < _rules.signers.length; i++) {
            isSigner[_rules.signers[i]] = false;
        }
        for (uint256 i; i < size; i++) {
            require(next.signers[i] > (i == 0 ? address(0) : next.signers[i - 1]), BadRules());
            isSigner[next.signers[i]] = true;
        }
        _rules = next;
        emit RulesSet(next);
    }
}
