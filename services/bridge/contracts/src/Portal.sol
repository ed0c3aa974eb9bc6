// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {ReentrancyGuard} from "@openzeppelin/contracts/utils/ReentrancyGuard.sol";
import {Committee} from "./Committee.sol";
import {IndexFeed} from "./IndexFeed.sol";
import {LeaseToken} from "./LeaseToken.sol";
import {TitleToken} from "./TitleToken.sol";

/// @notice A venue's side on a chain: it keeps the stablecoin vault, executes signed orders, and numbers
/// everything that the venue must learn of as a message. Unaudited.
contract Portal is Committee, Multicall, ReentrancyGuard {
    using SafeERC20 for IERC20Metadata;

    enum Action { Withdraw, MintLease, MintTitle, Revoke, Price, Anchor }
    enum Kind { Deposited, Executed, Redeemed }

    /// action    | subject   | amount             | time       | text
    /// Withdraw  |           | micros             |            |
    /// MintLease | start     | GPU-hours          | end        | metadata URI
    /// MintTitle |           |                    |            | metadata URI
    /// Revoke    | token id  |                    |            |
    /// Price     | round     | price, 8 decimals  | print time | index name
    /// Anchor    | root hash | tree size          |            | signed checkpoint
    /// A minted token's id is the id of its order.
    struct Order {
        Action action;
        uint64 id;
        address to;
        uint256 subject;
        int64 amount;
        uint64 time;
        uint64 deadline;
        string text;
    }

    /// @dev The digest covers this message and all before it, so a reader can check logs from any source.
    struct Entry {
        uint64 blockNumber;
        bytes24 digest;
    }

    uint256 private constant MAX_DEPOSIT_MICROS = 1e15;
    bytes32 private constant ORDER_TYPE = keccak256(
        "Order(uint8 action,uint64 id,address to,uint256 subject,int64 amount,uint64 time,uint64 deadline,string text)"
    );

    IERC20Metadata public immutable token;
    LeaseToken public immutable leases = new LeaseToken();
    TitleToken public immutable titles = new TitleToken();
    uint256 private immutable _unitsPerMicro;

    uint64 public messageCount;
    uint64 public anchoredSize;
    mapping(uint64 number => Entry) public entries;
    mapping(uint64 id => bool) public executed;
    mapping(uint256 day => uint256 micros) public paidOn;
    mapping(uint64 size => bytes32 root) public anchors;
    mapping(string name => IndexFeed) public feeds;

    /// @param orderHash the struct hash of an executed order, since its id does not say what was done; else zero
    event Message(
        uint64 indexed number, Kind kind, address sender, uint32 account, uint64 subject, uint64 micros, bytes32 orderHash
    );
    event Anchored(uint64 indexed size, bytes32 root, string checkpoint);
    event FeedCreated(string name, IndexFeed feed);

    error AlreadyExecuted();
    error Expired();
    error BadAmount();
    error OverDailyLimit();
    error NotNewer();

    /// @param stablecoin has 6 decimals or more
    constructor(IERC20Metadata stablecoin, Rules memory first) Committee(first) {
        token = stablecoin;
        _unitsPerMicro = 10 ** (stablecoin.decimals() - 6);
    }

    /// @notice Pays into an account of the venue. What arrives is credited, rounded down to a micro.
    /// @param amount in the token's own units
    function deposit(uint32 account, uint256 amount) external nonReentrant whenRunning {
        uint256 before = token.balanceOf(address(this));
        token.safeTransferFrom(msg.sender, address(this), amount);
        uint256 micros = (token.balanceOf(address(this)) - before) / _unitsPerMicro;
        require(micros > 0 && micros <= MAX_DEPOSIT_MICROS, BadAmount());
        _post(Kind.Deposited, account, 0, uint64(micros), 0);
    }

    /// @notice Burns all hours of a lease, which the caller must hold, and gives its machines to an account of the venue.
    function redeemLease(uint64 id, uint32 account) external whenRunning {
        leases.burn(msg.sender, id);
        _post(Kind.Redeemed, account, id, 0, 0);
    }

    /// @notice Burns the caller's title token, and gives the title to an account of the venue.
    function redeemTitle(uint64 id, uint32 account) external whenRunning {
        titles.burn(msg.sender, id);
        _post(Kind.Redeemed, account, id, 0, 0);
    }

    /// @notice Executes an order once, and never after its deadline. Anybody may submit it.
    function execute(Order calldata order, bytes calldata signatures) external nonReentrant whenRunning {
        bytes32 orderHash = _hash(order);
        uint256 signers = _countSigners(orderHash, signatures);
        require(signers >= (order.action == Action.Price ? _rules.priceQuorum : _rules.quorum), TooFewSignatures());
        require(!executed[order.id], AlreadyExecuted());
        require(block.timestamp <= order.deadline, Expired());
        require(order.amount >= 0 || order.action == Action.Price, BadAmount());
        executed[order.id] = true;
        _post(Kind.Executed, 0, order.id, 0, orderHash);
        uint64 amount = uint64(order.amount);
        if (order.action == Action.Withdraw) {
            _withdraw(order.to, amount, signers);
        } else if (order.action == Action.MintLease) {
            leases.mint(order.to, order.id, amount, uint64(order.subject), order.time, order.text);
        } else if (order.action == Action.MintTitle) {
            titles.mint(order.to, order.id, order.text);
        } else if (order.action == Action.Revoke) {
            leases.revoke(order.subject);
            titles.revoke(order.subject);
        } else if (order.action == Action.Price) {
            _feed(order.text).publish(uint80(order.subject), order.amount, order.time);
        } else {
            require(amount > anchoredSize, NotNewer());
            anchoredSize = amount;
            anchors[amount] = bytes32(order.subject);
            emit Anchored(amount, bytes32(order.subject), order.text);
        }
    }

    /// @notice What the vault holds.
    function reserveMicros() external view returns (uint256) {
        return token.balanceOf(address(this)) / _unitsPerMicro;
    }

    function _withdraw(address to, uint256 micros, uint256 signers) private {
        if (signers < _rules.largeQuorum) {
            require((paidOn[block.timestamp / 1 days] += micros) <= _rules.dailyLimitMicros, OverDailyLimit());
        }
        token.safeTransfer(to, micros * _unitsPerMicro);
    }

    function _feed(string calldata name) private returns (IndexFeed feed) {
        feed = feeds[name];
        if (address(feed) == address(0)) {
            feed = feeds[name] = new IndexFeed(name);
            emit FeedCreated(name, feed);
        }
    }

    function _post(Kind kind, uint32 account, uint64 subject, uint64 micros, bytes32 orderHash) private {
        bytes24 previous = entries[messageCount].digest;
        uint64 number = ++messageCount;
        bytes32 digest =
            keccak256(abi.encode(previous, block.number, number, kind, msg.sender, account, subject, micros, orderHash));
        entries[number] = Entry(uint64(block.number), bytes24(digest));
        emit Message(number, kind, msg.sender, account, subject, micros, orderHash);
    }

    function _hash(Order calldata o) private pure returns (bytes32) {
        return keccak256(abi.encode(ORDER_TYPE, o.action, o.id, o.to, o.subject, o.amount, o.time, o.deadline, keccak256(bytes(o.text))));
    }
}
