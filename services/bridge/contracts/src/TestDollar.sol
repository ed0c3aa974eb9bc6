// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// @notice A worthless stablecoin for the demo and the tests. Anybody can do what a real one's issuer can.
contract TestDollar is ERC20("Test dollar", "TEST") {
    uint8 private immutable _decimals;
    uint256 public feeBps;
    mapping(address => bool) public frozen;

    error Frozen();

    constructor(uint8 digits) {
        _decimals = digits;
    }

    function decimals() public view override returns (uint8) {
        return _decimals;
    }

    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function seize(address from, uint256 amount) external {
        _burn(from, amount);
    }

    function freeze(address holder, bool isFrozen) external {
        frozen[holder] = isFrozen;
    }

    function setFee(uint256 bps) external {
        feeBps = bps;
    }

    function _update(address from, address to, uint256 amount) internal override {
        require(!frozen[from] && !frozen[to], Frozen());
        super._update(from, to, amount);
        if (feeBps > 0 && from != address(0) && to != address(0)) {
            super._update(to, address(0), amount * feeBps / 10_000);
        }
    }
}
