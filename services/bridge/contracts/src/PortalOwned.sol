// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

/// @notice A contract that only the portal that created it may change.
abstract contract PortalOwned {
    address public immutable portal = msg.sender;

    error NotPortal();

    modifier onlyPortal() {
        require(msg.sender == portal, NotPortal());
        _;
    }
}
