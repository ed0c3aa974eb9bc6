// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {PortalOwned} from "./PortalOwned.sol";

/// @notice One token for each hardware title in the venue's custody. Unaudited.
contract TitleToken is ERC721("Calx hardware title", "TITLE"), PortalOwned {
    mapping(uint256 id => string) private _uris;

    /// @dev Calls no receiver hook, with which a recipient could fail the other orders of a batch.
    function mint(address to, uint256 id, string calldata metadata) external onlyPortal {
        _mint(to, id);
        _uris[id] = metadata;
    }

    function burn(address holder, uint256 id) external onlyPortal {
        address owner = ownerOf(id);
        require(owner == holder, ERC721IncorrectOwner(holder, id, owner));
        _burn(id);
    }

    function revoke(uint256 id) external onlyPortal {
        if (_ownerOf(id) != address(0)) _burn(id);
    }

    function tokenURI(uint256 id) public view override returns (string memory) {
        _requireOwned(id);
        return _uris[id];
    }
}
